#!/usr/bin/env bash
# Rewrites gods.txt, the copy of github.com/emirpasic/gods that Go solutions can import. Needs Go and the network.
# The copy leaves out tests, examples, JSON serialization, comments and empty lines.
set -euo pipefail

modules=(github.com/emirpasic/gods@v1.18.1 github.com/emirpasic/gods/v2@v2.0.0-alpha)
copy=$(cd "$(dirname "$0")/.." && pwd)/engine/workshop/src/main/resources/onsite/workshop/language/gods.txt

cd /
go mod download "${modules[@]}"
cd "$(go env GOMODCACHE)"
{
    printf 'Third-party code, written here by scripts/vendor-gods.sh: %s\n\n' "${modules[*]}"
    cat "${modules[0]}/LICENSE"
    for module in "${modules[@]}"; do
        find "$module" -name '*.go' ! -name '*_test.go' ! -name serialization.go ! -path '*/examples/*' ! -path '*/testutils/*' |
            LC_ALL=C sort | while read -r file; do
            printf -- '-- %s --\n' "${module%@*}${file#"$module"}"
            grep -vE '^[[:space:]]*(//|$)' "$file"
        done
    done
} >"$copy"
