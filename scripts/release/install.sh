#!/bin/sh
# Installs or upgrades Onsite for one account on Linux or macOS. It leaves your data alone.
#
#   ONSITE_RELEASE  the https address or the folder that has the archives and SHA256SUMS
#   ONSITE_PREFIX   gets lib/onsite and bin/onsite; default: ~/.local
set -eu

# scripts/release.sh fills this in.
published=

say() { echo "onsite: $*" >&2; }
refuse() { say "$@"; exit 2; }

find_platform() {
    case $(uname -s)-$(uname -m) in
        Linux-x86_64) platform=linux-x64 ;;
        Linux-aarch64) platform=linux-aarch64 ;;
        Darwin-arm64) platform=macos-aarch64 ;;
        Darwin-x86_64) platform=macos-x64 ;;
        *) refuse "There's no release for $(uname -sm). Use the container image instead." ;;
    esac
}

fetch() { # NAME
    case $release in
        https://*)
            command -v curl >/dev/null 2>&1 || refuse "Install curl first."
            curl -fsSL --proto =https --retry 2 -o "$work/$1" "$release/$1" ;;
        *://*) refuse "ONSITE_RELEASE must be an https address or a folder, not $release." ;;
        *) cp -- "$release/$1" "$work/$1" ;;
    esac || refuse "Couldn't get $release/$1. Check the address and your connection."
}

sha256_of() {
    if command -v sha256sum >/dev/null 2>&1; then sha256sum; else shasum -a 256; fi <"$1" | cut -d' ' -f1
}

unpack_release() {
    archive=onsite-$platform.tar.gz
    fetch SHA256SUMS
    checksum=$(awk -v name="$archive" '$2 == name { print $1 }' "$work/SHA256SUMS")
    [ -n "$checksum" ] || refuse "This release has no archive for $platform. Use the container image or a clone instead."
    say "getting $release/$archive"
    fetch "$archive"
    [ "$(sha256_of "$work/$archive")" = "$checksum" ] ||
        refuse "The download is damaged: its checksum is wrong. Nothing was installed; try again."
    tar -C "$work" -xzf "$work/$archive"
    XDG_CACHE_HOME=$work/cache "$work/onsite/onsite" --version </dev/null ||
        refuse "This release doesn't start here, so nothing was installed."
}

# Puts the old version back if the new one isn't in place.
clean_up() {
    [ ! -d "$work/old" ] || [ -e "$folder" ] || mv "$work/old" "$folder"
    rm -rf "$work"
}

main() {
    release=${ONSITE_RELEASE:-$published}
    [ -n "$release" ] || refuse "Set ONSITE_RELEASE to the address or the folder of a release."
    release=${release%/}
    [ "$(id -u)" != 0 ] || [ -z "${SUDO_USER:-}" ] || refuse "Onsite installs into your own account. Run this without sudo."
    find_platform

    prefix=${ONSITE_PREFIX:-$HOME/.local}
    case $prefix in /*) ;; *) prefix=$PWD/$prefix ;; esac
    folder=$prefix/lib/onsite
    link=$prefix/bin/onsite
    [ ! -e "$folder" ] || [ -f "$folder/lib/build" ] ||
        refuse "$folder isn't a release of Onsite. Move it away, or set ONSITE_PREFIX to another folder."
    [ ! -e "$link" ] || [ "$(readlink "$link")" = "$folder/onsite" ] ||
        refuse "$link is another program. Move it away, or set ONSITE_PREFIX to another folder."
    work=$({ mkdir -p "$prefix/lib" "$prefix/bin" && mktemp -d "$prefix/lib/onsite.XXXXXX"; } 2>/dev/null) ||
        refuse "You can't write to $prefix. Set ONSITE_PREFIX to a folder of your own."
    trap clean_up EXIT
    trap 'exit 2' HUP INT TERM

    unpack_release
    [ ! -e "$folder" ] || mv "$folder" "$work/old"
    mv "$work/onsite" "$folder"
    ln -sf "$folder/onsite" "$link"

    [ "$(command -v onsite)" != "$link" ] || link=onsite
    if [ -d "$work/old" ]; then
        say "Onsite is upgraded. If it's running, stop it now. To start it, run: $link"
    else
        say "Onsite is installed. To start it, run: $link"
    fi
}

# Last, so that a download that breaks off runs nothing.
main
