package onsite.migrations.rounds;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.exercise.Verdict;
import onsite.exercise.interview.Grade;
import onsite.migrations.rounds.Scorecard.Mark;

/// Scores an exercise that's solved in the shared editor, such as a kata or an object design. It has no points: the
/// judge's verdict decides.
///
/// @param hintsTell whether the third hint gives the answer away, as in a bug squash or an SQL exercise
/// @param minutes of the whole round
/// @param early whether the round ended in its first third
/// @param verdicts of the submissions for all stages, oldest first; not empty
/// @param lastLabel the last verdict, in the exercise's own words
/// @param solved empty unless the last stage was accepted
record EditorExerciseScore(
        boolean hintsTell,
        int minutes,
        boolean early,
        List<Verdict> verdicts,
        String lastLabel,
        Optional<Solved> solved) {
    private static final int HINTS_MAX = 2;

    private static final Set<Verdict> NO_FAILURE = Set.of(Verdict.ACCEPTED, Verdict.COMPILE_ERROR, Verdict.JUDGE_ERROR);

    /// The first accepted submission for the last stage.
    ///
    /// @param took the round's timer at that moment
    /// @param readSolution whether the candidate had just opened the solution
    /// @param hints the zero-based indexes of the hints that they had just opened
    record Solved(Duration took, boolean readSolution, List<Integer> hints) {}

    Scorecard scorecard() {
        Optional<String> flaw = solved.flatMap(this::flaw);
        boolean done = solved.isPresent();
        String said = done
                ? "Accepted. It passed every test."
                : verdicts.getLast() == Verdict.ACCEPTED
                        ? "You didn't get through the last stage."
                        : "Your last submission: " + lastLabel + ".";
        String state = done ? "Your code is right." : "Your code isn't done.";
        Grade vote = done && flaw.isEmpty() ? Grade.YES : Grade.NO;
        boolean tooEarlyToTell = !done && early && NO_FAILURE.containsAll(verdicts);
        return new Scorecard(
                List.of(new Mark("Solution", 0, 0, Duration.ZERO, said, "", "")),
                tooEarlyToTell ? Optional.empty() : Optional.of(vote),
                flaw.map(it -> List.of(state, it)).orElse(List.of(state)),
                Optional.empty());
    }

    /// Why accepted code doesn't earn a yes.
    private Optional<String> flaw(Solved code) {
        if (code.readSolution()) {
            return Optional.of("You read the solution first.");
        }
        if (hintsTell && code.hints().stream().anyMatch(hint -> hint >= HINTS_MAX)) {
            return Optional.of("The third hint gave it away.");
        }
        if (code.took().toMinutes() > minutes * 3L / 2) {
            return Optional.of("It took too long.");
        }
        return Optional.empty();
    }
}
