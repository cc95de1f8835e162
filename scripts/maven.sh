# shellcheck shell=bash
# Runs Maven for ./check, which sources this after results.sh.

# Keeps Maven's whole output in a file, and prints only totals and errors.
run_maven() {
    local log=target/check/${part:-maven}.log status=0
    # C2 and G1 cost more time than they save. The user's own options may choose another collector.
    MAVEN_OPTS="${MAVEN_OPTS:--XX:+UseSerialGC} -XX:TieredStopAtLevel=1" \
        mvn -B -ntp -Dstyle.color=never "$@" 2>&1 </dev/null | tee "$log" |
        awk '/^\[(INFO|WARNING|ERROR)\] Tests run: [1-9].*[0-9]$/ { print; fflush() }' || status=$?
    # Only a module's total counts. A class also reports an error if its test passed on a second try.
    [ $status != 0 ] || grep -qa '^\[ERROR\] Tests run: .*Skipped: [0-9]*\(, Flakes: [0-9]*\)\{0,1\}$' "$log" || return 0
    grep -a -E -A 12 '^\[ERROR\]|^\[WARNING\] .*\.java:' "$log" |
        grep -avE 'Help 1|^\[ERROR\] (To see|Re-run|For more|After correcting|  mvn)|^\[ERROR\] *$' |
        sed -n 1,120p
    # A warning may say the same about a file that Maven can do without.
    ! grep -qaE '^\[ERROR\].*(Could not transfer|Unknown host|offline mode)' "$log" ||
        say "Maven couldn't download what the build needs. Check your connection, and try again."
    say "The full log is in $log"
    return 1
}

# A failing test doesn't keep the other modules from being tested, so count the reports afterward.
run_surefire() {
    local reports=$PWD/target/check/${part:-maven}-reports status=0
    mkdir -p "$reports"
    run_maven "$@" -Dmaven.test.failure.ignore -Dtest.reports="$reports" \
        -Dwatchdog.seconds="${CHECK_TEST_SECONDS:-600}" -Dsurefire.timeout=10800 || status=$?
    # Maven ignores a test process that crashed, too, and no report mentions it.
    ! grep -qaE 'The forked VM terminated|There was an error in the forked process|There was a timeout' "target/check/${part:-maven}.log" || status=1
    return $status
}

# Runs Maven, and counts its tests.
run_tests() {
    local status=0
    run_surefire "$@" || status=$?
    count_reports "target/check/${part:-maven}-reports" || status=1
    return $status
}

# Sets the Maven options that build what these tests need, but run only them.
select_tests() { # FILE...
    # An empty list would mean all.
    printf '%s\n' NoSuchTest.java "$@" | sed 's#.*/src/test/java/##' >"target/check/$part-tests"
    selection=(-pl "$(printf '%s\n' "$@" | sed 's#/src/test/java/.*##' | sort -u | paste -sd , -)" -am
        -Dsurefire.includesFile="$PWD/target/check/$part-tests" -Dsurefire.failIfNoSpecifiedTests=false)
}

# Builds Onsite and the tests that need no browser, unless no source has changed.
build_once() {
    local stamp=app/target/built-with-tests
    # Folders count as well: their time changes when a file is taken away.
    # shellcheck disable=SC2046
    [ ! -f $stamp ] || [ -n "$(find pom.xml content $(modules | sed 's#.*#&/pom.xml &/src#') -newer $stamp | sed -n 1p)" ] || return 0
    rm -rf $stamp testing/browser/target/test-classes
    touch target/check/began
    # The benchmarks' modules have no tests, and lint compiles them.
    part=build run_maven -T3 -pl app,systems/bench -am package -DskipTests || return
    cp -p target/check/began $stamp
    mv target/check/began app/target/onsite/stamp # ./onsite needn't build again
}

# After build_once, these keep Maven from compiling everything again. It still needs the phase to find a module's classes.
already_built=(compile -Dmaven.main.skip -Dtemplates.phase=none -Denforcer.skip)

# Tests every module but the browser's. One Maven would start the app's tests only after the last of the
# others, and leave a core idle, so two run side by side.
test_modules() { # OTHER_MODULES_AT_ONCE MAVEN_OPTION...
    local others status=0 options=("${already_built[@]}" -Dmaven.resources.skip surefire:test "${@:2}")
    # shellcheck disable=SC2046
    (
        part=$part-engine
        select_tests $(test_files $(modules | grep -vx -e app -e testing/browser))
        run_surefire -T"$1" "${options[@]}" "${selection[@]}"
    ) &
    others=$!
    # shellcheck disable=SC2046
    select_tests $(test_files app)
    run_tests "${options[@]}" "${selection[@]}" || status=$?
    wait $others || status=$?
    count_reports "target/check/$part-engine-reports" || status=1
    return $status
}
