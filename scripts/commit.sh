# shellcheck shell=sh
# Sourced by ./onsite and package.sh.

# The commit of a clone, with -dirty if files have changed since. Other folders may be inside another repository.
commit_of() { # FOLDER
    { [ -e "$1/.git" ] && git -C "$1" describe --always --dirty --abbrev=12 --exclude='*' 2>/dev/null; } || echo unknown
}
