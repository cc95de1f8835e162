#!/bin/sh
# Starts PostgreSQL from the folder $1 on a copy of $TEMPLATE, as a server if $2 says so.
# It must own its data folder, and the sandbox chooses the user. So the copy is made in here.
exec 2>&1
umask 077
trap '' XFSZ # a file that grows too large is then an ordinary error
"$COPY" -R "$TEMPLATE" "$SCRATCH/data" || exit
ports=${ONSITE_PORTS:-5432}
if [ "$2" = server ]; then
    exec "$1/postgres" -D "$SCRATCH/data" -c port="${ports%-*}" -c log_min_messages=panic
fi
exec "$1/postgres" --single -D "$SCRATCH/data" -c port="${ports%-*}" template1
