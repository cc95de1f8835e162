# shellcheck shell=bash
# Counts what ./check runs, part by part. Sourced by ./check.

# Whether a skipped test is a failure.
strict=${CI:-}

# A line for each part: its name, its seconds, and how many passed, failed and were skipped.
results=${CHECK_RESULTS:-target/check/results}

open_results() {
    : >>"$results"
}

add_counts() { # PASSED FAILED SKIPPED
    passed=$((passed + $1))
    failed=$((failed + $2))
    skipped=$((skipped + $3))
}

# Runs the function part_NAME. It fails if it counts a failure, if it returns one, or if it ran nothing.
run_part() {
    local began=$SECONDS passed=0 failed=0 skipped=0 status=0
    echo "== $1"
    "part_$1" || status=$?
    if [ "$1" != install ] && [ $((status + passed + failed)) = 0 ]; then
        say "FAILED: no test ran."
        status=1
    fi
    [ $status = 0 ] || [ $failed != 0 ] || failed=1
    echo "$1 $((SECONDS - began)) $passed $failed $skipped" >>"$results"
    [ $failed = 0 ]
}

# Counts a command as one test.
count_step() { # NAME COMMAND...
    if "${@:2}"; then
        add_counts 1 0 0
    else
        say "FAILED: $1"
        add_counts 0 1 0
    fi
}

# Counts the exercises that `onsite content check` reports, and shows those that failed. One that an
# earlier part has proved isn't run again, and doesn't count again.
count_exercises() { # COMMAND...
    local log=target/check/exercises.log status=0
    "$@" >$log.new || status=$?
    cat $log.new >>$log
    awk '/^[^ ]/ { shown = /^✗/ } shown' $log.new
    add_counts $(($(grep -c '^✓' $log.new) - $(grep -c '^    proved on ' $log.new))) "$(grep -c '^✗' $log.new)" 0
    rm $log.new
    return $status
}

# Counts the tests in Surefire's reports, and lists those that were skipped or only passed on a second try.
count_reports() { # FOLDER
    local counts=target/check/counts
    find "$1" -name 'TEST-*.xml' -exec cat {} + | awk -v counts=$counts -v strict="$strict" '
        function attribute(name,    value) {
            value = $0
            if (!sub(".* " name "=\"", "", value)) return ""
            sub(/".*/, "", value)
            return value
        }
        function skip(why) {
            if (strict) failed++; else skipped++
            if (strict) print "failed, because it was skipped: " test " " why
        }
        # Skip what a test printed; it can look like XML.
        printing { printing = !/\]\]>/; next }
        /^ *<testcase / { test = attribute("classname") "." attribute("name"); tests++; decided = 0 }
        /^ *<(failure|error)[ >]/ && !decided { decided = 1; failed++; print "failed: " test }
        /^ *<flaky(Failure|Error)[ >]/ && !decided { decided = 1; print "flaky, passed on a second try: " test }
        /^ *<skipped[ >\/]/ && !decided { decided = 1; skip(attribute("message")) }
        # A class that is skipped as a whole leaves an empty report.
        /<testsuite / { test = attribute("name"); before = tests }
        /^<\/testsuite>/ && tests == before { tests++; skip("as a whole") }
        /<!\[CDATA\[/ && !/\]\]>/ { printing = 1 }
        END { print tests - failed - skipped, failed + 0, skipped + 0 >counts }' || return
    # shellcheck disable=SC2046
    add_counts $(cat $counts)
}

# Prints the time and the counts of each part, and then their sum. Fails if anything has failed.
close_results() {
    echo
    awk '{
            printf "%-10s %3d min %02d s  %5d passed  %d failed  %d skipped\n", $1, $2 / 60, $2 % 60, $3, $4, $5
            seconds += $2; passed += $3; failed += $4; skipped += $5
        }
        END {
            if (NR > 1) printf "%-10s %3d min %02d s\n", "in all", seconds / 60, seconds % 60
            printf "%d passed, %d failed, %d skipped\n", passed, failed, skipped
            exit failed != 0
        }' "$results"
}
