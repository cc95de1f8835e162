#!/usr/bin/env bash
# Makes a folder of packages a release: adds SHA256SUMS, the installer and a Homebrew formula.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
say() { echo "release: $*" >&2; }
refuse() { say "$@"; exit 2; }
# shellcheck source=scripts/install.sh
. "$root/scripts/install.sh"

[ $# = 3 ] || refuse "Usage: scripts/release.sh FOLDER VERSION ADDRESS, where ADDRESS is the https address that will serve FOLDER"
version=${2#v}
address=${3%/}
[[ $version =~ ^[0-9][0-9A-Za-z.+-]*$ ]] || refuse "A version looks like 1.2 or v1.2, not '$2'."
[[ $address =~ ^https://[0-9A-Za-z./:_+%-]+$ ]] || refuse "The address must be a plain https address, not '$3'."
cd "$1"
compgen -G 'onsite-*.tar.gz' >/dev/null || refuse "$1 has no archives. Run ./onsite package --output $1."

describe_archives() { # SYSTEM
    local processor archive
    compgen -G "onsite-$1-*.tar.gz" >/dev/null || return 0
    printf '\n  on_%s do\n' "$1"
    for processor in arm:aarch64 intel:x64; do
        archive=onsite-$1-${processor#*:}.tar.gz
        [ ! -f "$archive" ] || printf '    on_%s do\n      url "%s"\n      sha256 "%s"\n    end\n' \
            "${processor%:*}" "$address/$archive" "$(sha256_of "$archive")"
    done
    echo '  end'
}

while IFS= read -r line; do
    if [ "$line" = '  # scripts/release.sh puts the version and the archives here.' ]; then
        echo "  version \"$version\""
        describe_archives macos
        describe_archives linux
    else
        printf '%s\n' "${line//@ADDRESS@/$address}"
    fi
done <"$root/scripts/release/onsite.rb" >onsite.rb
sed "s|^published=\$|published=$address|" "$root/scripts/release/install.sh" >install.sh
for file in onsite-* onsite.rb install.sh; do echo "$(sha256_of "$file")  $file"; done >SHA256SUMS
say "Homebrew installs only from a tap: commit onsite.rb as Formula/onsite.rb to a repository called homebrew-NAME."
