#!/usr/bin/env bash
# Makes the packages, installs them, and judges a solution in each language with each. Leaves nothing
# installed. Only root can install the .deb; for others, it's just unpacked.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
say() { echo "packages: $*" >&2; }
. scripts/jdk.sh
. scripts/install.sh
. scripts/commit.sh
fail() { say "FAILED: $*"; exit 1; }
provide_for_tests jdk maven bubblewrap python3 go g++ node zip unzip || exit 2
export ONSITE_TRAINING=no # it would outlive the packages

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
    [ $status = 0 ] || { cat "$work/verdict"; fail "$1 doesn't accept $2"; }
}

try() { # NAME LAUNCHER
    # Go can't find gods anywhere but in the package.
    XDG_CACHE_HOME="$work/a cache" ONSITE_HOME="$work/some data" JAVA_HOME=/nowhere GOPROXY=off GOMODCACHE="$work/no modules" \
        scripts/test-languages.sh "$2" >/dev/null || fail "$1 doesn't accept every language"
    echo "$1: accepts all six languages and SQL"
}

has_cache() { compgen -G "$work/a cache/onsite/*/$1.aot" >/dev/null; }

# The first server is up before it has trained, and trains on its own.
try_first_start() { # LAUNCHER
    XDG_CACHE_HOME="$work/a cache" ONSITE_HOME="$work/some data" JAVA_HOME=/nowhere \
        "$1" --port 0 >"$work/server.log" 2>&1 </dev/null &
    server=$!
    until grep -qs 'Onsite is at' "$work/server.log"; do
        kill -0 "$server" || { cat "$work/server.log"; fail "the server doesn't start"; }
        sleep 0.2
    done
    ! has_cache onsite || fail "the first start waited for its training"
    judge "$1" Solution.java
    local deadline=$((SECONDS + 900))
    until has_cache onsite; do
        if [ $SECONDS -gt $deadline ] || compgen -G "$work/a cache/onsite/*/untrained" >/dev/null; then
            fail "the server made no caches for quick starts"
        fi
        sleep 1
    done
    for name in client judge; do
        has_cache $name || fail "there's no $name.aot"
    done
    judge "$1" Solution.java
    stop_server
}

check_licenses() { # FOLDER
    local file
    for file in "$1"/licenses/{README.md,asm-[0-9]*/asm.txt,logback-core-*/EPL-2.0.txt} \
        "$1"/licenses/codemirror-vim/META-INF/resources/_static/vim/*/codemirror-vim{,-core}/LICENSE \
        "$1"/licenses/{gods-v1*/*/*/*,gods-v2*/*/*/*/*,lucide-static/*/*/*/*/*}/LICENSE "$1/runtime/legal/java.base"; do
        [ -s "$file" ] || fail "there's no $file"
    done
    python3 -m json.tool "$1/sbom.cdx.json" >"$work/sbom.json" || fail "the SBOM isn't JSON"
    for file in maven/io.airlift/aircompressor maven/org.webjars.npm/lodash golang/github.com/emirpasic/gods npm/%40replit generic/openjdk; do
        grep -q "pkg:$file" "$work/sbom.json" || fail "the SBOM lacks $file"
    done
}

# Pipes the installer into a shell, as curl does.
install_from() { # FOLDER
    SUDO_USER='' ONSITE_RELEASE=$1 ONSITE_PREFIX="$work/a folder" sh <"$work/install.sh" >"$work/installer.log" 2>&1
}

expect_refusal() { # FOLDER MESSAGE
    if install_from "$1" || ! grep -q "$2" "$work/installer.log"; then
        cat "$work/installer.log"
        fail "the installer doesn't say: $2"
    fi
}

try_installer() {
    local folder="$work/a folder/lib/onsite"
    scripts/release.sh "$work" v1.0 https://example.org/onsite
    grep -qx published=https://example.org/onsite "$work/install.sh" || fail "the installer lacks its address"
    grep -q "sha256 \"$(sha256_of "$work"/onsite-*.tar.gz)\"" "$work/onsite.rb" || fail "the formula lacks the checksum"
    ! command -v ruby >/dev/null || ruby -c "$work/onsite.rb" >/dev/null
    install_from "$work" || { cat "$work/installer.log"; fail "the installer doesn't install"; }
    grep -qx "commit $(commit_of .)" "$work/installer.log" || fail "--version doesn't name the commit"

    touch "$folder/of the old version"
    mkdir "$work/damaged"
    cp "$work/SHA256SUMS" "$work/damaged"
    echo damaged >"$work/damaged/$(basename "$work"/onsite-*.tar.gz)"
    expect_refusal "$work/damaged" "its checksum is wrong"
    expect_refusal "$work/nowhere" "Check the address"
    expect_refusal http://127.0.0.1 "must be an https address"
    [ -f "$folder/of the old version" ] || fail "a refused upgrade changed the installation"

    install_from "$work" || { cat "$work/installer.log"; fail "the installer doesn't upgrade"; }
    [ ! -e "$folder/of the old version" ] || fail "an upgrade kept an old file"
    [ "$(ls "$work/a folder/lib")" = onsite ] || fail "the installer left files behind"
    echo "installer: installs, upgrades, and refuses a damaged download"
}

./onsite package --output "$work" >/dev/null

try_installer
check_licenses "$work/a folder/lib/onsite"
chmod -R a-w "$work/a folder"
try_first_start "$work/a folder/bin/onsite"
try archive "$work/a folder/bin/onsite"

if ! compgen -G "$work/*.deb" >/dev/null; then
    say "There's no .deb to test on this system."
elif [ "$(id -u)" = 0 ] && [ ! -e /opt/onsite ] && [ ! -e /usr/bin/onsite ]; then
    installed=yes
    dpkg --install "$work"/*.deb >/dev/null
    check_licenses /opt/onsite
    try ".deb, installed" /usr/bin/onsite
else
    dpkg-deb --extract "$work"/*.deb "$work/deb"
    check_licenses "$work/deb/opt/onsite"
    try ".deb, only unpacked" "$work/deb/opt/onsite/onsite"
fi
echo "packages passed in $SECONDS s"
