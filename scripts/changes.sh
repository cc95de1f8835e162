# shellcheck shell=bash
# Asks git what changed, for ./check quick and ./check exercises. Sourced by ./check.

modules() {
    sed -n 's#.*<module>\(.*\)</module>.*#\1#p' pom.xml
}

# The folder of the module with this name: judge and engine/judge/ both mean engine/judge.
module_named() {
    local name=${1%/}
    modules | grep -Fx -e "$name" -e "engine/$name" -e "testing/$name" && return
    say "There's no module named '$1'. Choose from: $(modules | sed 's#^engine/##; s#^testing/##' | paste -sd ' ' -)"
    return 1
}

uncommitted_files() {
    git diff --name-only --no-renames --relative HEAD 2>/dev/null || true
    git ls-files --others --exclude-standard 2>/dev/null || true
}

test_files() { # MODULE...
    local module
    for module in "$@"; do
        [ ! -d "$module/src/test/java" ] || find "$module/src/test/java" -name '*Test.java'
    done
}

# The test files of a class or a package, with its subpackages. The name may leave out its first parts:
# TutorTest, tutor.TutorTest and interview.tutor all work. Fails if there are none.
tests_named() { # NAME
    local name=${1%.java}
    # shellcheck disable=SC2046
    test_files $(modules) | awk -v name="/$(echo "$name" | tr . /)" '
        { path = $0; sub(/.*\/src\/test\/java/, "", path); sub(/\.java$/, "/", path) }
        index(path, name "/") { print; found = 1 }
        END { exit !found }'
}

# The modules with uncommitted changes, or else those of the last commit. Never empty: a module without
# fast tests maps to one that covers it.
changed_modules() {
    local files
    files=$(uncommitted_files)
    [ -n "$files" ] || files=$(git diff --name-only --no-renames --relative HEAD~ HEAD 2>/dev/null || true)
    echo "$files" | awk -v modules="$(modules | tr '\n' ' ')" '
        BEGIN {
            count = split(modules, all, " ")
            tested_by["engine/exercise"] = "engine/catalog"
            tested_by["engine/simulation/bench"] = "engine/simulation"
            tested_by["testing/browser"] = tested_by["bench"] = tested_by["testing/watchdog"] = "app"
        }
        {
            found = ""
            for (i = 1; i <= count; i++) {
                if (index($0, all[i] "/") == 1 && length(all[i]) > length(found)) found = all[i]
            }
            # The tests of app also read the content, the documentation and the scripts.
            if (found == "") found = "app"
            if (found in tested_by) found = tested_by[found]
            print found
        }' | sort -u
}

# The folders of the exercises that changed last, committed or not.
last_changed_exercises() { # COUNT
    local folder
    {
        uncommitted_files
        git log --format= --name-only --no-renames --relative -- content 2>/dev/null ||
            ls -t content/*/*/*.yaml # without a history
    } |
        awk -F / '$1 == "content" && $2 != "interview" && $3 !~ /^_/ && NF > 3 && !seen[$2, $3]++ { print $1 "/" $2 "/" $3 }' |
        while read -r folder; do
            [ ! -d "$folder" ] || echo "$folder"
        done | sed -n "1,$1p"
}

# Of the ten exercises that changed last, the problems and one other. A problem's solutions take
# seconds, but ten labs or drills would break CI's budget.
recent_exercises() {
    last_changed_exercises 10 | awk -F / '$2 == "problems" || others++ < 1'
}
