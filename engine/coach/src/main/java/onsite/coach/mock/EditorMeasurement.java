package onsite.coach.mock;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.debrief.Ceiling;
import onsite.debrief.Fact;
import onsite.debrief.Measured;
import onsite.exercise.Verdict;
import onsite.exercise.interview.Grade;
import onsite.exercise.text.HumanFormat;

/// Measures an exercise that's solved in the shared editor, such as a kata or an object design.
///
/// @param hintsTell whether the third hint gives the answer away, as in a bug squash or an SQL exercise
/// @param minutes of the whole round
/// @param early whether the round ended in its first third
/// @param verdicts of the submissions for all stages, oldest first; not empty
/// @param lastLabel the last verdict, in the exercise's own words
/// @param solved empty unless the last stage was accepted
public record EditorMeasurement(
        boolean hintsTell,
        int minutes,
        boolean early,
        List<Verdict> verdicts,
        String lastLabel,
        Optional<Solved> solved) {

    private static final Set<Verdict> NO_FAILURE = Set.of(Verdict.ACCEPTED, Verdict.COMPILE_ERROR, Verdict.JUDGE_ERROR);

    /// The first accepted submission for the last stage.
    ///
    /// @param took the round's timer at that moment
    /// @param readSolution whether the candidate had just opened the solution
    /// @param hints the zero-based indexes of the hints that they had just opened
    /// @param help those hints, and the interviewer's counted help
    public record Solved(Duration took, boolean readSolution, List<Integer> hints, int help, int stages) {}

    public Measurement measurement() {
        return solved.map(this::accepted).orElseGet(this::unsolved);
    }

    private Measurement unsolved() {
        String last = verdicts.getLast() == Verdict.ACCEPTED
                ? "You didn't get through the last stage."
                : "The last one: " + lastLabel + ".";
        return Measurement.failed(
                "Your code isn't done.",
                List.of(submissions(last)),
                "None of your submissions passed the whole task.",
                !early || !NO_FAILURE.containsAll(verdicts));
    }

    private Fact submissions(String text) {
        return new Fact("Submissions", String.valueOf(verdicts.size()), text);
    }

    private Measurement accepted(Solved code) {
        Optional<Ceiling> ceiling = ceiling(code);
        Optional<String> shortfall = ceiling.filter(it -> !it.allows(Grade.YES))
                .map(Ceiling::reason)
                .or(() -> code.took().toMinutes() > minutes * 3L / 2
                        ? Optional.of("That's too long for this round.")
                        : Optional.empty());
        String result =
                "Accepted in %s, with %s.".formatted(CodingMeasurement.minutes(code.took()), Hints.words(code.help()));
        long failed = verdicts.stream()
                .filter(verdict -> !NO_FAILURE.contains(verdict))
                .count();
        List<Fact> facts = List.of(
                submissions(failed == 0 ? "None failed a test." : failed + " failed."),
                new Fact("Time", HumanFormat.clock(code.took()), "The round has " + minutes + " minutes."),
                Hints.fact(code.help()));
        var measured = new Measured(
                Stream.concat(Stream.of(result), shortfall.stream()).toList(),
                facts,
                ceiling,
                Optional.of(shortfall.isEmpty() ? Grade.YES : Grade.NO));
        return new Measurement(measured, true);
    }

    private Optional<Ceiling> ceiling(Solved code) {
        if (code.readSolution()) {
            return Optional.of(new Ceiling(Grade.NO, "You had just opened the solution."));
        }
        if (hintsTell && code.hints().stream().anyMatch(hint -> hint >= Hints.MOST)) {
            return Optional.of(new Ceiling(Grade.NO, "The third hint gave it away."));
        }
        if (code.help() > Hints.MOST * code.stages()) {
            return Optional.of(new Ceiling(Grade.NO, "That's too much help for a yes."));
        }
        return Hints.ceiling(code.help()).map(it -> new Ceiling(Grade.YES, it.reason()));
    }
}
