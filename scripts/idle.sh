# shellcheck shell=bash
# Runs one job in the background, on the processor time that nothing else wants. Sourced by ./check.

# Its process ID, while there is one.
idle_job=
idle_output=target/check/idle-job.out

can_run_idle_job() {
    command -v setsid >/dev/null
}

start_idle_job() { # FUNCTION FUNCTIONS_THAT_IT_CALLS...
    # Linux shares the processors between sessions first, and each sandbox is a session. So `nice`
    # isn't enough: the job needs its own session, with the lowest share.
    setsid nice -n 19 bash -euo pipefail -c "
        { echo 19 >/proc/self/autogroup; } 2>/dev/null || true
        $(declare -f "$@")
        $1" >$idle_output 2>&1 </dev/null &
    idle_job=$!
    trap 'kill -- "-$idle_job" 2>/dev/null || true' EXIT # Ctrl+C doesn't reach another session
}

# Prints what the job printed, and fails if it did.
await_idle_job() {
    local status=0
    wait "$idle_job" || status=$?
    trap - EXIT
    idle_job=
    cat $idle_output
    return $status
}
