package onsite.app.group.teaching;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import onsite.app.group.sharing.SharedWorkPages;
import onsite.app.group.teaching.AssignmentProgressQueries.FailedTest;
import onsite.app.group.teaching.AssignmentProgressQueries.Run;
import onsite.app.platform.web.Member;
import onsite.catalog.file.Sha256Builder;
import onsite.exercise.ExerciseId;
import onsite.exercise.Verdict;

/// The members who are stuck on one exercise in the same way.
///
/// @param key stays the same while members come and go
/// @param members by name
public record MistakeGroup(String key, List<Stuck> members) {
    public MistakeGroup {
        members = List.copyOf(members);
    }

    /// @param run shows what they're stuck on
    /// @param test that the run fails
    /// @param mistake the known one that their code behaves like, which completes "a solution that…"; may be empty
    /// @param sharesCode whether teachers can open that run
    public record Stuck(Member member, Run run, Optional<FailedTest> test, String mistake, boolean sharesCode) {
        public String verdict() {
            return run.verdict().orElseThrow().label();
        }

        /// A named mistake shows in many inputs, and slow code runs out of time on any large one.
        private String cause() {
            if (!mistake.isEmpty()) {
                return mistake;
            }
            boolean isSlow = run.verdict().equals(Optional.of(Verdict.TIME_LIMIT_EXCEEDED));
            return isSlow ? verdict() : verdict() + testKey();
        }

        private String testKey() {
            return test.map(failed -> failed.input().orElse(failed.name())).orElse("");
        }

        public String address() {
            return SharedWorkPages.teachersAddress(member, run.id().text());
        }
    }

    /// The largest group first.
    static List<MistakeGroup> of(ExerciseId exercise, List<Stuck> stuck) {
        return largestFirst(stuck, Stuck::cause).stream()
                .map(same -> new MistakeGroup(key(exercise, same.getFirst()), same))
                .toList();
    }

    private static String key(ExerciseId exercise, Stuck stuck) {
        return new Sha256Builder().add(exercise.text()).add(stuck.cause()).hex().substring(0, 12);
    }

    static List<List<Stuck>> largestFirst(List<Stuck> stuck, Function<Stuck, String> key) {
        return stuck.stream().collect(Collectors.groupingBy(key, TreeMap::new, Collectors.toList())).values().stream()
                .sorted(Comparator.comparingInt(same -> -same.size()))
                .toList();
    }

    /// The members by the test that they fail, the commonest first.
    public List<List<Stuck>> byTest() {
        return largestFirst(members, Stuck::testKey);
    }

    /// What they have in common, to follow a subject such as "3 people" or "Ana".
    public String cause(boolean plural) {
        Stuck first = members.getFirst();
        if (!first.mistake().isEmpty()) {
            return (plural ? "have" : "has") + " code that behaves like a solution that " + first.mistake();
        }
        boolean hasOneTest = first.test().isPresent() && byTest().size() == 1;
        String input = plural ? " on the same input" : " on this input";
        return (plural ? "get " : "gets ") + first.verdict() + (hasOneTest ? input : "");
    }

    /// Such as `3 people get Wrong Answer on the same input`.
    public String heading() {
        return members.size() == 1
                ? members.getFirst().member().name() + " " + cause(false)
                : members.size() + " people " + cause(true);
    }
}
