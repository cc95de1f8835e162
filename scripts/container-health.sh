#!/usr/bin/env bash
# The container's health check: succeeds if the server on port 7373 answers /health with 200.
set -euo pipefail

# One person's server answers nothing without its token. A group's has none.
authorization=
[ ! -f "$ONSITE_HOME/token" ] || [ -n "${ONSITE_DATABASE:-}" ] ||
    authorization="Authorization: Bearer $(<"$ONSITE_HOME/token")"$'\r\n'

exec 3<>/dev/tcp/127.0.0.1/7373
printf 'GET /health HTTP/1.0\r\nHost: localhost\r\n%s\r\n' "$authorization" >&3
read -r _ status _ <&3
[ "$status" = 200 ]
