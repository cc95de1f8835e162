# shellcheck shell=sh
# Sourced by ./onsite and package.sh.

# The commit of a clone, with -dirty if files have changed since. Finding that out takes a tenth of a second, so
# `quickly` skips it. Other folders may be inside another repository.
commit_of() { # FOLDER [quickly]
    dirty=--dirty
    [ -z "${2:-}" ] || dirty=
    { [ -e "$1/.git" ] && git -C "$1" describe --always $dirty --abbrev=12 --exclude='*' 2>/dev/null; } || echo unknown
}
