package onsite.app.group.teaching;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.app.group.teaching.AssignmentProgressQueries.Run;
import onsite.exercise.Verdict;

/// One member's status on an assigned exercise or mock loop.
///
/// @param mistake the run that shows what they're stuck on; empty unless they're stuck
record AssignmentStatus(State state, Optional<Run> mistake) {
    static final int FAILURES = 3;
    static final Duration STRUGGLE = Duration.ofMinutes(30);

    /// A longer gap between two runs counts as a break, not work.
    static final Duration PAUSE_MAX = Duration.ofMinutes(15);

    static final AssignmentStatus DONE = new AssignmentStatus(State.DONE, Optional.empty());
    static final AssignmentStatus WORKING = new AssignmentStatus(State.WORKING, Optional.empty());
    static final AssignmentStatus NOTHING = new AssignmentStatus(State.NOTHING, Optional.empty());

    enum State {
        DONE("Done"),
        WORKING("Working on it"),
        STUCK("Stuck"),
        NOTHING("Nothing yet");

        final String label;

        State(String label) {
            this.label = label;
        }
    }

    /// For an exercise without an accepted submission.
    ///
    /// @param runs since it was assigned, and since the person last passed a stage; oldest first
    static AssignmentStatus unsolved(List<Run> runs) {
        if (runs.isEmpty()) {
            return NOTHING;
        }
        List<Run> judged = runs.stream()
                .filter(run ->
                        run.verdict().filter(it -> it != Verdict.JUDGE_ERROR).isPresent())
                .toList();
        return failedOften(judged)
                .or(() -> failedLong(judged))
                .map(run -> new AssignmentStatus(State.STUCK, Optional.of(run)))
                .orElse(WORKING);
    }

    /// Compile errors don't count here: three typos in a minute are no reason to call a teacher.
    private static Optional<Run> failedOften(List<Run> judged) {
        List<Run> failed = judged.stream()
                .filter(Run::submitted)
                .filter(run -> !is(run, Verdict.ACCEPTED) && !is(run, Verdict.COMPILE_ERROR))
                .toList();
        return failed.size() < FAILURES ? Optional.empty() : Optional.of(failed.getLast());
    }

    /// Detects members who never submit, because they can't get past the samples.
    private static Optional<Run> failedLong(List<Run> judged) {
        List<Run> streak = judged.reversed().stream()
                .takeWhile(run -> !is(run, Verdict.ACCEPTED))
                .toList();
        Duration worked = Duration.ZERO;
        for (int i = 1; i < streak.size(); i++) {
            Duration pause =
                    Duration.between(streak.get(i).at(), streak.get(i - 1).at());
            worked = pause.compareTo(PAUSE_MAX) > 0 ? worked : worked.plus(pause);
        }
        return worked.compareTo(STRUGGLE) < 0 ? Optional.empty() : Optional.of(streak.getFirst());
    }

    private static boolean is(Run run, Verdict verdict) {
        return run.verdict().equals(Optional.of(verdict));
    }

    /// The kind of mistake, such as `Wrong Answer`; empty unless the person is stuck.
    String verdict() {
        return mistake.flatMap(Run::verdict).map(Verdict::label).orElse("");
    }
}
