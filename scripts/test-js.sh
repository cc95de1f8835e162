#!/usr/bin/env bash
# Runs the unit tests of the browser's scripts with Node's own test runner.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

# Before 22.7, Node only reads a .js file as a module if a package.json or this option says so.
options=(--test)
if node --experimental-detect-module --eval '' 2>/dev/null; then options+=(--experimental-detect-module); fi
exec node "${options[@]}" app/src/test/js/*/*.test.mjs
