# Starts or stops PostgreSQL, Redis and RabbitMQ from Debian's or Homebrew's packages, for development and tests.
# Anybody on this machine can use them. POSIX sh.
#
#   sh engines.sh start|stop                       all three, on their usual ports
#   sh engines.sh start|stop ENGINE PORT FOLDER    one of them, apart from those. ENGINE is postgresql,
#                                                  redis or rabbitmq, which also takes the next two ports

# PostgreSQL and RabbitMQ refuse to run as root, and their users can't see root's home.
folder=$HOME/.onsite/engines
[ "$(id -u)" != 0 ] || folder=/var/lib/onsite-engines
folder=${4:-$folder}
mkdir -p "$folder"
cd "$folder" || exit 1

# Runs a command as the user that the package created. Other users than root run everything themselves.
as() {
    user=$1
    shift
    if [ "$(id -u)" = 0 ]; then runuser -u "$user" -- "$@"; else "$@"; fi </dev/null
}

folder_of() {
    mkdir -p "$folder/$1"
    [ "$(id -u)" != 0 ] || chown "$1" "$folder/$1"
}

# Neither Debian nor Homebrew puts these on the PATH. The last one that exists wins.
postgresql=
for each in "$(dirname "$(command -v initdb || echo /none/initdb)")" \
    /usr/local/opt/postgresql@*/bin /opt/homebrew/opt/postgresql@*/bin /usr/lib/postgresql/*/bin; do
    [ ! -x "$each/initdb" ] || postgresql=$each
done
rabbitmq=
for each in /usr/local/opt/rabbitmq/sbin /opt/homebrew/opt/rabbitmq/sbin /usr/lib/rabbitmq/bin; do
    [ ! -x "$each/rabbitmq-server" ] || rabbitmq=$each
done

missing() { # NAME DEBIAN HOMEBREW
    echo "$1 isn't installed. On Debian, run: sudo apt-get install $2. With Homebrew, run: brew install $3" >&2
}

start_postgresql() {
    [ -n "$postgresql" ] || { missing PostgreSQL postgresql postgresql@17; return 1; }
    folder_of postgres
    data=$folder/postgres/data
    [ -d "$data" ] || as postgres "$postgresql/initdb" -D "$data" -U onsite -A trust -E UTF8
    as postgres "$postgresql/pg_ctl" -D "$data" -l "$folder/postgres/log" \
        -o "-p $1 -c listen_addresses=127.0.0.1 -c unix_socket_directories=''" start
}

stop_postgresql() {
    as postgres "$postgresql/pg_ctl" -D "$folder/postgres/data" -m fast stop
}

start_redis() {
    command -v redis-server >/dev/null || { missing Redis redis-server redis; return 1; }
    folder_of redis
    as redis redis-server --bind 127.0.0.1 --port "$1" --daemonize yes \
        --dir "$folder/redis" --logfile "$folder/redis/log" --appendonly yes
}

stop_redis() {
    redis-cli -h 127.0.0.1 -p "$1" shutdown
}

# Erlang finds nodes through a daemon, epmd. A RabbitMQ apart from the usual one has its own.
[ -z "${3:-}" ] || export ERL_EPMD_PORT=$(($3 + 2))

start_rabbitmq() {
    [ -n "$rabbitmq" ] || { missing RabbitMQ rabbitmq-server rabbitmq; return 1; }
    folder_of rabbitmq
    detached=$(command -v setsid || echo nohup) # macOS has no setsid
    as rabbitmq env HOME="$folder/rabbitmq" ERL_EPMD_ADDRESS=127.0.0.1 \
        RABBITMQ_NODENAME=onsite@localhost RABBITMQ_NODE_IP_ADDRESS=127.0.0.1 \
        RABBITMQ_NODE_PORT="$1" RABBITMQ_DIST_PORT=$(($1 + 1)) \
        RABBITMQ_MNESIA_BASE="$folder/rabbitmq/data" RABBITMQ_LOG_BASE="$folder/rabbitmq" \
        RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-kernel inet_dist_use_interface {127,0,0,1}" \
        RABBITMQ_ADVANCED_CONFIG_FILE="$folder/advanced.config" \
        RABBITMQ_PID_FILE="$folder/rabbitmq/pid" \
        RABBITMQ_ENABLED_PLUGINS_FILE="$folder/rabbitmq/plugins" \
        "$detached" "$rabbitmq/rabbitmq-server" >"$folder/rabbitmq/log" 2>&1 </dev/null &
}

# It closes its port long before it has ended, and can't start again until then.
stop_rabbitmq() {
    pid=$(cat "$folder/rabbitmq/pid") && kill "$pid" || return
    for _ in $(seq 600); do
        kill -0 "$pid" 2>/dev/null || break
        sleep 0.1
    done
    [ $# = 1 ] || epmd -port "$ERL_EPMD_PORT" -kill
}

if [ $# -gt 1 ]; then
    "$1_$2" "$3" apart
else
    "$1_postgresql" 7432
    "$1_redis" 7379
    "$1_rabbitmq" 7672
fi
