#!/bin/sh
# Downloads the editor's Vim keys, which only npm has, into a folder of jars: by default, this clone's build.
# npm verifies them against vim/package-lock.json. The jar has the layout of the editor's other modules.
#
#   scripts/vim.sh [FOLDER]
#
# To upgrade, edit vim/package.json, and run this beside it:
#
#   npm install --package-lock-only --legacy-peer-deps --omit-lockfile-registry-resolved
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd -P)
say() { echo "onsite: $*" >&2; }
refuse() { say "$@"; exit 2; }
. "$root/scripts/jdk.sh"

output=${1:-$root/app/target/onsite/lib}
# Browsers cache a module forever, so its path has to change with it.
version=$(cat "$root/scripts/vim/package-lock.json" "$root/scripts/vim.sh" | cksum | cut -d ' ' -f 1)
# Later builds need neither npm nor a connection.
downloaded=$root/app/target/vim/$version.jar

download() {
    cp "$root"/scripts/vim/package*.json .
    # Their peers, CodeMirror's own modules, come from Maven.
    npm ci --legacy-peer-deps --ignore-scripts --prefer-offline --no-audit --no-fund --no-update-notifier \
        --loglevel error >npm.log 2>&1 </dev/null || {
        head -n 5 npm.log >&2
        refuse "npm couldn't download the Vim keys. Check your connection, and run scripts/vim.sh."
    }
}

pack() {
    served=/_static/vim/$version
    modules=META-INF/resources$served
    mkdir -p "$modules"
    mv node_modules/@replit/* "$modules"
    cat >META-INF/importmap.json <<END
{
  "imports": {
    "@replit/": "$served/",
    "@replit/codemirror-vim": "$served/codemirror-vim/dist/index.js",
    "@replit/codemirror-vim-core": "$served/codemirror-vim-core/vim.js"
  }
}
END
    # A fixed date and order keep packages reproducible.
    "$JAVA_HOME/bin/jar" --create --file vim.jar --no-manifest --date 2020-01-01T00:00:00Z META-INF/importmap.json \
        "$modules/codemirror-vim/LICENSE" "$modules/codemirror-vim/dist/index.js" \
        "$modules/codemirror-vim-core/LICENSE" "$modules/codemirror-vim-core/vim.js"
}

if [ ! -f "$downloaded" ]; then
    command -v npm >/dev/null || refuse "Downloading the Vim keys needs npm. Install it, and run scripts/vim.sh."
    find_jdk || exit 2
    mkdir -p "$root/app/target/vim"
    work=$(mktemp -d "$root/app/target/vim/work.XXXXXX")
    trap 'rm -rf "$work"' EXIT
    (
        cd "$work"
        download
        pack
    )
    mv "$work/vim.jar" "$downloaded"
fi

# The launcher drops its caches when the folder changes, so change it only for a new jar.
if ! cmp -s "$downloaded" "$output/codemirror-vim.jar"; then
    mkdir -p "$output"
    rm -f "$output/codemirror-vim.jar"
    cp "$downloaded" "$output/codemirror-vim.jar"
fi
[ $# != 0 ] || say "The Vim keys are installed. Restart Onsite, and turn them on in the editor's settings."
