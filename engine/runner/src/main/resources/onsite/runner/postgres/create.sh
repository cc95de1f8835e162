#!/bin/sh
# Creates the template $2/data with the programs in $1, from $SETTINGS and $2/setup.sql.
exec 2>&1
set -e
# The built-in locale knows the case of every letter, and sorts by code point on every platform.
"$1/initdb" -D "$2/data" -U judge -E UTF8 --no-locale --locale-provider=builtin --builtin-locale=C.UTF-8 \
    --no-sync --wal-segsize=1
printf %s "$SETTINGS" >"$2/data/postgresql.conf"
echo 'host all candidate 127.0.0.1/32 trust' >"$2/data/pg_hba.conf"
read -r setup <"$2/setup.sql"
printf '%s\n' 'ALTER DATABASE template0 IS_TEMPLATE false' 'DROP DATABASE template0' 'DROP DATABASE postgres' "$setup" 'VACUUM FREEZE' |
    "$1/postgres" --single -c exit_on_error=on -D "$2/data" template1
