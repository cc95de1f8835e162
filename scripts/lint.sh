#!/usr/bin/env bash
# Runs the usual linters and type checkers on JavaScript, Python, Go and shell files. Java has its own,
# in pom.xml. It leaves out content/, the records of older versions, and the files that are older than
# these checks.
#
#   scripts/lint.sh          every file that was added since then
#   scripts/lint.sh FILE...  only these
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
say() { echo "lint: $*" >&2; }

last_unlinted_commit=06c923b3
tools=$root/target/linters
python_tools=(ruff==0.17.8 mypy==2.5.0)
node_tools=(eslint@9.39.1 @eslint/js@9.39.1 globals@17.15.1 typescript@5.9.3)

added_files() {
    git cat-file -e "$last_unlinted_commit^{commit}" 2>/dev/null || {
        say "It takes the git history to find the new files. Clone Onsite, or run: git fetch --unshallow"
        exit 2
    }
    {
        git -c core.quotePath=false diff --name-only --find-renames --diff-filter=A -l0 $last_unlinted_commit
        git -c core.quotePath=false ls-files --others --exclude-standard
    } | sed -E '/^(content|app\/src\/test\/recorded\/[0-9]+)\//d'
}

language_of() {
    case $1 in
        *.js | *.mjs | *.cjs) echo javascript ;;
        *.py) echo python ;;
        *.go) echo go ;;
        *.sh | *.bash) echo shell ;;
        *)
            case $(head -c 100 "$1" | tr -d '\0' | sed -n 1p) in
                '#!'*python*) echo python ;;
                '#!'*[/\ ]sh | '#!'*[/\ ]bash) echo shell ;;
            esac ;;
    esac
}

# Prints the files that aren't tests: only those have their types checked.
sources() {
    printf '%s\n' "$@" | sed -E '/(^|\/)src\/test\//d'
}

is_installed() { # FOLDER VERSIONS
    [ "$(cat "$tools/$1/versions" 2>/dev/null)" = "$2" ]
}

provide_python_tools() {
    ! is_installed python "${python_tools[*]}" || return 0
    say "installing ${python_tools[*]}"
    python3 -m venv "$tools/python" &&
        "$tools/python/bin/pip" install -q --disable-pip-version-check "${python_tools[@]}" &&
        echo "${python_tools[*]}" >"$tools/python/versions"
}

provide_node_tools() {
    ! is_installed node "${node_tools[*]}" || return 0
    say "installing ${node_tools[*]}"
    npm install --loglevel error --no-audit --no-fund --prefix "$tools/node" "${node_tools[@]}" >/dev/null &&
        echo "${node_tools[*]}" >"$tools/node/versions"
}

lint_shell() {
    shellcheck --external-sources --source-path="$root" "$@"
}

lint_python() {
    local file status=0
    provide_python_tools || return
    "$tools/python/bin/ruff" check --quiet --isolated --no-cache --target-version py310 "$@" || status=1
    # One at a time, because files in different folders may have the same name.
    while read -r file; do
        [ -z "$file" ] || "$tools/python/bin/mypy" --strict --follow-imports=silent --no-error-summary \
            --cache-dir "$tools/mypy" "$file" || status=1
    done < <(sources "$@")
    return $status
}

lint_javascript() {
    local bin=$tools/node/node_modules/.bin log=$tools/tsc.log checked status=0
    provide_node_tools || return
    cp "$root/scripts/linters/eslint.config.mjs" "$tools/node" # where it finds what it imports
    "$bin/eslint" --max-warnings 0 --config "$tools/node/eslint.config.mjs" "$@" || status=1
    mapfile -t checked < <(sources "$@")
    [ ${#checked[@]} != 0 ] || return $status
    # It also reads the older files that these import; their errors don't count.
    "$bin/tsc" --allowJs --checkJs --noEmit --strict --pretty false --target esnext --module esnext \
        --moduleResolution bundler "$root/scripts/linters/libraries.d.ts" "${checked[@]}" >"$log" 2>&1 && return $status
    ! grep -F -f <(printf '%s(\n' "${checked[@]}") "$log" || status=1
    # Anything else than errors with a position means that it didn't get that far.
    if [ ! -s "$log" ] || grep -vE '^( |.*\([0-9]+,[0-9]+\): error)' "$log"; then status=1; fi
    return $status
}

# `go vet` compiles the new files of a folder as one package, which also checks their types.
lint_go() {
    local file folder unformatted package status=0
    unformatted=$(gofmt -l "$@") || status=1
    [ -z "$unformatted" ] || { say "Run gofmt -w on: $unformatted"; status=1; }
    while read -r folder; do
        package=()
        for file in "$@"; do
            [ "$(dirname "$file")" != "$folder" ] || package+=("${file##*/}")
        done
        (cd "$folder" && CGO_ENABLED=0 GOFLAGS=-mod=mod GOTOOLCHAIN=local go vet "${package[@]}") || status=1
    done < <(dirname "$@" | sort -u)
    return $status
}

if [ $# = 0 ]; then
    cd "$root"
    added=$(added_files)
    mapfile -t files <<<"$added"
else
    files=("$@")
fi

declare -A by_language
for file in "${files[@]}"; do
    [ -f "$file" ] || continue
    language=$(language_of "$file")
    [ -z "$language" ] || by_language[$language]+=$file$'\n'
done

failed=0
for language in "${!by_language[@]}"; do
    mapfile -t files < <(printf %s "${by_language[$language]}")
    say "$language files: ${#files[@]}"
    case $language in
        shell) lint_shell "${files[@]}" ;;
        python) lint_python "${files[@]}" ;;
        javascript) lint_javascript "${files[@]}" ;;
        go) lint_go "${files[@]}" ;;
    esac || failed=1
done
exit $failed
