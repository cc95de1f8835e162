# Finds a JDK, and builds a clone when sources are newer than the build. Sourced by ./onsite; POSIX sh.
. "$root/scripts/jdk.sh"
. "$root/scripts/install.sh"
. "$root/scripts/commit.sh"

built=$root/app/target/onsite
classes=$root/app/target/app.jar:$built/lib/*
megabytes_needed=1000

# Folders count as well: their time changes when a file is taken away.
stale() {
    [ -f "$built/stamp" ] || return 0
    [ -n "$(find "$root/pom.xml" "$root"/app/pom.xml "$root"/engine/*/pom.xml \
        "$root/systems/pom.xml" "$root"/app/src/main "$root"/engine/*/src/main \
        "$root/systems/src/main" "$root/migrations/pom.xml" "$root/migrations/src/main" \
        \( -path "$served/java/*.jte" -o -path "$served/resources" \) -prune -o \
        -newer "$built/stamp" -print 2>/dev/null | head -n 1)" ]
}

check_folder() {
    mkdir -p "$built" 2>/dev/null && [ -w "$built" ] ||
        refuse "Onsite has to be built, but you can't write to $root. Clone it into a folder of your own."
    free=$(df -Pk "$built" | awk 'NR == 2 { print int($4 / 1024) }')
    [ -f "$built/stamp" ] || [ "${free:-$megabytes_needed}" -ge "$megabytes_needed" ] ||
        refuse "The build needs $megabytes_needed MB, but the disk of $root has only $free MB free."
}

forget_quick_start() {
    rm -rf "$built"/*.aot "$built"/content.snapshot* "$built/native" "$built/untrained"
}

build() {
    stale || return 0 # another launcher has just built
    if [ -f "$built/stamp" ]; then
        say "sources have changed; compiling again takes up to two minutes"
    else
        say "first start: Maven $maven_version downloads libraries and compiles Onsite, which takes about two minutes"
    fi
    # The slower compiler of the JVM needs more time than it saves.
    maven_quick=-XX:TieredStopAtLevel=1
    : > "$built/began"
    (cd "$root" && MAVEN_OPTS="${MAVEN_OPTS:-} $maven_quick" mvn -B -ntp -T1C \
        -Dstyle.color=never -pl app -am package -Dmaven.test.skip=true 2>&1) | tee "$built/build.log" |
        while read -r _ verb module _ count; do
            case $verb:$count in Building:\[*/*\]) say "  $count $module" ;; esac
        done
    grep -q 'BUILD SUCCESS' "$built/build.log" || {
        grep '^\[ERROR\]' "$built/build.log" | head -n 40 >&2
        ! grep -qE '^\[ERROR\].*(Could not transfer|Unknown host|offline mode)' "$built/build.log" ||
            say "Maven couldn't download what the build needs. Check your connection, and try again."
        say "the build failed; everything Maven said is in $built/build.log"
        exit 3
    }
    forget_quick_start
    mv "$built/began" "$built/stamp"
}

if [ "${1:-}" = mcp ]; then
    # An app waits only seconds for an answer. The last build will do, because it passes each call on to the server.
    [ -f "$root/app/target/app.jar" ] && [ -d "$built/lib" ] ||
        refuse "Onsite isn't built yet. Run $root/onsite in a terminal, and then connect again."
    find_jdk || exit 2
elif stale; then
    # Never build unseen, or beside the server that runs this build.
    case ${1:-} in --train-in-background | --train-after) exit 0 ;; esac
    check_before_waiting
    check_folder
    require_build_tools provide
    in_turn build
else
    find_jdk || { provide jdk && find_jdk; } || exit 2
fi
java=$JAVA_HOME/bin/java

# The caches name the clone's files by their full paths, so they break when it's moved or copied.
made_at=
[ ! -f "$built/root" ] || IFS= read -r made_at < "$built/root" || true
if [ "$made_at" != "$root" ] && [ -w "$built" ]; then
    forget_quick_start
    printf '%s\n' "$root" > "$built/root"
elif [ "$made_at" != "$root" ]; then
    built=$built/elsewhere # they can't be deleted, so look where there are none
fi

# Somebody else may have run Maven, such as ./check.
for made in "$built/onsite.aot" "$built/content.snapshot"; do
    if [ -f "$made" ] && [ "$made" -ot "$built/lib" ] && [ -w "$built" ]; then forget_quick_start; fi
done
