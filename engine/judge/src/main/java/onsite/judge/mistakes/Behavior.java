package onsite.judge.mistakes;

import java.util.List;

/// A program's results on a problem's small tests.
///
/// @param results for each test: [#RIGHT], [#CRASHED], [#UNFINISHED], or a hash of the wrong answer
public record Behavior(List<String> results) {
    public static final String RIGHT = "right";
    public static final String CRASHED = "crashed";
    public static final String UNFINISHED = "unfinished";

    public Behavior {
        results = List.copyOf(results);
    }

    /// Whether it has a wrong answer or a crash. Nothing else can match.
    public boolean fails() {
        return results.stream().anyMatch(result -> !result.equals(RIGHT) && !result.equals(UNFINISHED));
    }

    /// Whether both programs give the same answers, of which at least one is wrong. Either may fail to answer a tenth
    /// of the tests, because a second slip, or another language, often crashes on an edge case. Programs that only
    /// crash have to do so on exactly the same tests.
    public boolean matches(Behavior known) {
        // Any typo makes a program crash on nearly everything.
        if (10 * results.stream().filter(Behavior::isAnswer).count() < results.size()) {
            return false;
        }
        int sameWrong = 0;
        int excused = 0;
        for (int i = 0; i < results.size(); i++) {
            String own = results.get(i);
            String other = known.results.get(i);
            if (isAnswer(own) && isAnswer(other)) {
                if (!own.equals(other)) {
                    return false;
                }
                sameWrong += own.equals(RIGHT) ? 0 : 1;
            } else if (!own.equals(CRASHED) || !other.equals(CRASHED)) {
                excused++;
            }
        }
        if (sameWrong == 0) {
            return excused == 0 && results.contains(CRASHED);
        }
        return excused <= results.size() / 10;
    }

    private static boolean isAnswer(String result) {
        return !result.equals(CRASHED) && !result.equals(UNFINISHED);
    }
}
