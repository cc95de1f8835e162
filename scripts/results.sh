# shellcheck shell=bash
# Counts what ./check runs, part by part. Sourced by ./check.

# Whether a skipped test is a failure.
strict=${CI:-}

# Has three kinds of lines:
#   began PART EPOCH_SECONDS
#   ended PART SECONDS PASSED FAILED SKIPPED
#   class NAME SECONDS PART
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
    echo "began $1 $(date +%s)" >>"$results"
    "part_$1" || status=$?
    if [ "$1" != install ] && [ $((status + passed + failed)) = 0 ]; then
        say "FAILED: no test ran."
        status=1
    fi
    [ $status = 0 ] || [ $failed != 0 ] || failed=1
    echo "ended $1 $((SECONDS - began)) $passed $failed $skipped" >>"$results"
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

# Counts the tests in Surefire's reports, and lists those that hung, were skipped or only passed on a second try.
count_reports() { # FOLDER
    local counts=target/check/counts hung
    for hung in "$1"/hung-*.txt; do
        [ -f "$hung" ] || continue
        cat "$hung"
        add_counts 0 1 0
    done
    find "$1" -name 'TEST-*.xml' -exec cat {} + | awk -v counts=$counts -v strict="$strict" -v results="$results" -v part="${part:-}" '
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
        /<testsuite / { print "class", attribute("name"), attribute("time") + 0, part >>results }
        # A class that is skipped as a whole leaves an empty report.
        /<testsuite / { test = attribute("name"); before = tests }
        /^<\/testsuite>/ && tests == before { tests++; skip("as a whole") }
        /<!\[CDATA\[/ && !/\]\]>/ { printing = 1 }
        END { print tests - failed - skipped, failed + 0, skipped + 0 >counts }' || return
    # shellcheck disable=SC2046
    add_counts $(cat $counts)
}

# The test classes that Maven started and didn't finish. Reads its log.
unfinished_classes() {
    awk '/^\[INFO\] Running [^ ]*$/ { running[$NF] = 1 }
        /Tests run: .* -- in / { delete running[$NF] }
        END { for (name in running) print "still running: " name }' | sort
}

processor() {
    local name
    name=$(LC_ALL=C lscpu 2>/dev/null | sed -n 's/^Model name: *//p' | sed -n 1p) || true
    [ -n "$name" ] || name=$(sysctl -n machdep.cpu.brand_string 2>/dev/null || uname -m)
    echo "$name, $(getconf _NPROCESSORS_ONLN) cores"
}

# Prints the slowest classes, the time and the counts of each part, and then their sum. Fails if anything
# has failed, or if a part didn't end.
close_results() {
    echo
    awk '$1 == "class"' "$results" | LC_ALL=C sort -k 3,3nr |
        awk 'NR == 1 { print "Slowest classes:" } NR <= 10 { printf "%5d s  %s (%s)\n", $3, $2, $4 }'
    echo "Processor: $(processor)"
    awk -v now="$(date +%s)" '
        function row(name, time, rest) { printf "%-10s %3d min %02d s%s\n", name, time / 60, time % 60, rest }
        $1 == "began" { unfinished = $2; began = $3; parts++ }
        $1 == "ended" {
            row($2, $3, sprintf("  %5d passed  %d failed  %d skipped", $4, $5, $6))
            seconds += $3; passed += $4; failed += $5; skipped += $6; unfinished = ""
        }
        END {
            if (unfinished != "") {
                row(unfinished, now - began, "  stopped")
                seconds += now - began; failed++
            }
            if (parts > 1) row("in all", seconds, "")
            printf "%d passed, %d failed, %d skipped\n", passed, failed, skipped
            exit failed != 0
        }' "$results"
}
