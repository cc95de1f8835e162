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
server=
stop_server() {
    [ -z "$server" ] || { kill "$server" && wait "$server"; } || true
    server=
}
clean_up() {
    stop_server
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

has_cache() { compgen -G "$work/a cache/onsite/*/$1.aot" >/dev/null; }

# The first server is up before it has trained, and trains on its own.
try_first_start() { # LAUNCHER
    XDG_CACHE_HOME="$work/a cache" ONSITE_HOME="$work/some data" JAVA_HOME=/nowhere \
        "$1" --port 0 >"$work/server.log" 2>&1 </dev/null &
    server=$!
    until grep -qs 'Onsite is at' "$work/server.log"; do
        kill -0 "$server" || { cat "$work/server.log"; say "FAILED: the server doesn't start"; exit 1; }
        sleep 0.2
    done
    ! has_cache onsite || { say "FAILED: the first start waited for its training"; exit 1; }
    judge "$1" Solution.java
    local deadline=$((SECONDS + 900))
    until has_cache onsite; do
        if [ $SECONDS -gt $deadline ] || compgen -G "$work/a cache/onsite/*/untrained" >/dev/null; then
            say "FAILED: the server made no caches for quick starts"
            exit 1
        fi
        sleep 1
    done
    for name in client judge; do
        has_cache $name || { say "FAILED: there's no $name.aot"; exit 1; }
    done
    judge "$1" Solution.java
    stop_server
}

./onsite package --output "$work" >/dev/null

mkdir "$work/a folder"
tar -C "$work/a folder" -xzf "$work"/onsite-*.tar.gz
chmod -R a-w "$work/a folder"
try_first_start "$work/a folder/onsite/onsite"
try archive "$work/a folder/onsite/onsite"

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
