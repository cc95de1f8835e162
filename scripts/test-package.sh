#!/usr/bin/env bash
# Makes the packages, installs them, and judges a solution in three languages with each. Leaves nothing
# installed. Only root can install the .deb; for others, it's just unpacked.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
say() { echo "packages: $*" >&2; }
. scripts/jdk.sh
. scripts/install.sh
provide_for_tests jdk maven bubblewrap python3 go zip || exit 2

work=$(mktemp -d)
installed=
clean_up() {
    [ -z "$installed" ] || dpkg --purge onsite >/dev/null
    chmod -R u+w "$work" && rm -rf "$work"
}
trap clean_up EXIT

judge() { # LAUNCHER FILE
    local status=0
    XDG_CACHE_HOME="$work/a cache" ONSITE_HOME="$work/some data" JAVA_HOME=/nowhere \
        "$1" judge --problem two-sum "content/problems/two-sum/submissions/accepted/$2" >"$work/verdict" 2>&1 </dev/null || status=$?
    [ $status = 0 ] || { cat "$work/verdict"; say "FAILED: $1 doesn't accept $2"; exit 1; }
}

try() { # NAME LAUNCHER
    for file in Solution.java solution.py solution.go; do judge "$2" $file; done
    echo "$1: accepts Java, Python and Go"
}

./onsite package --output "$work" >/dev/null

mkdir "$work/a folder"
tar -C "$work/a folder" -xzf "$work"/onsite-*.tar.gz
chmod -R a-w "$work/a folder"
try archive "$work/a folder/onsite/onsite"
compgen -G "$work/a cache/onsite/*/onsite.aot" >/dev/null || { say "FAILED: there's no cache for quick starts"; exit 1; }

if ! compgen -G "$work/*.deb" >/dev/null; then
    say "There's no .deb to test on this system."
elif [ "$(id -u)" = 0 ] && [ ! -e /opt/onsite ] && [ ! -e /usr/bin/onsite ]; then
    installed=yes
    # Bubblewrap may come from elsewhere than a package.
    dpkg --ignore-depends=bubblewrap --install "$work"/*.deb >/dev/null
    try ".deb, installed" /usr/bin/onsite
else
    dpkg-deb --extract "$work"/*.deb "$work/deb"
    try ".deb, only unpacked" "$work/deb/opt/onsite/onsite"
fi
echo "packages passed in $SECONDS s"
