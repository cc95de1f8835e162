#!/usr/bin/env bash
# Collects the licenses of a folder of jars into a new folder, and fails if a jar has none.
#
#   scripts/licenses.sh JARS OUTPUT
set -euo pipefail
export LC_ALL=C
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
jars=$1
output=$2
version=$("$root/scripts/version.sh")

# Copies the files that licenses/jars.txt lists for a jar, and fails if it lists none.
copy_listed() { # NAME FOLDER
    local pattern files file
    while read -r pattern files; do
        # shellcheck disable=SC2053
        [[ $1 = $pattern ]] || continue
        for file in $files; do cp "$root/licenses/$file" "$2" || exit 2; done
        return 0
    done <"$root/licenses/jars.txt"
    return 1
}

# Unpacks a jar's licenses and notices, and fails if it has no license.
copy_contained() { # JAR FOLDER
    local entries
    entries=$(unzip -Z1 "$1" | grep -iE '(licen[sc]e|notice|about\.html)[^/]*$' | grep -vE '\.(class|java)$') || return 1
    tr '\n' '\0' <<<"$entries" | xargs -0 unzip -qo -d "$2" "$1" || exit 2
    grep -qiE 'licen[sc]e[^/]*$' <<<"$entries"
}

is_ours() { # NAME
    local module=${1%-"$version"}
    [ -f "$root/$module/pom.xml" ] || [ -f "$root/engine/$module/pom.xml" ]
}

mkdir "$output"
status=0
for jar in "$jars"/*.jar; do
    name=$(basename "$jar" .jar)
    ! is_ours "$name" || continue
    mkdir "$output/$name"
    licensed=
    ! copy_contained "$jar" "$output/$name" || licensed=yes
    ! copy_listed "$name" "$output/$name" || licensed=yes
    if [ -z "$licensed" ]; then
        echo "$name.jar contains no license. Look it up in its pom, and add a line to licenses/jars.txt." >&2
        status=1
    fi
done

cat >"$output/README.md" <<'END'
# Licenses

Onsite and its exercises are under the [Apache License 2.0](../LICENSE). Each folder here has the licenses of one library in `lib`, whose source code is
on Maven Central, or for `gods` and `codemirror-vim` in the jar itself. `runtime` is a build of OpenJDK, under the GPL 2 with the Classpath Exception: its
licenses are in `runtime/legal`, and `runtime/release` names the version, whose source code is at <https://openjdk.org>.
END
exit $status
