package onsite.app.lab;

import java.math.BigDecimal;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import onsite.app.text.DisplaySanitizer;
import onsite.exercise.Judgement;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.labs.LabGrader;
import onsite.labs.LabResult;
import onsite.labs.world.Benchmark;
import onsite.labs.world.Replay;

/// The display text for a lab judgement, on a page or in a terminal.
///
/// @param verdict determines the color of the `label`
/// @param gist shown beside the label; an explanation doesn't change it
/// @param sentence the bug, or why Onsite can't decide; may be empty
/// @param line of the candidate's code, or 0
/// @param caveat the limits of the result; may be empty
public record LabOutcome(
        Verdict verdict,
        String label,
        String gist,
        String sentence,
        int line,
        String caveat,
        List<Grade> grades,
        Optional<Replay> replay) {
    private static final String VARIES =
            "This story doesn't end the same way each time. Your code probably depends on the order of a hash map or set."
                    + " Sort before you loop over one, and the story will repeat.";

    /// A measurement, where lower is better.
    ///
    /// @param ours empty if the reference solution wasn't measured
    public record Grade(String label, String yours, String ours, String unit) {
        /// The same measurement for another design or a real system; empty if it wasn't measured.
        public String of(Benchmark other) {
            Double value = other.measured().get(label);
            return value == null ? "" : amount(value, unit);
        }
    }

    static LabOutcome of(Judgement judgement, TestScope scope) {
        return switch (read(judgement)) {
            case LabResult.Passed passed -> passed(passed, scope);
            case LabResult.Failed failed ->
                new LabOutcome(
                        Verdict.WRONG_ANSWER,
                        scope instanceof TestScope.Custom ? "This story goes wrong" : "Bug found",
                        scope instanceof TestScope.Custom
                                ? ""
                                : "Onsite tried " + StyledSentence.count(failed.passed() + 1L, "story", "stories")
                                        + ".",
                        DisplaySanitizer.of(failed.sentence()),
                        failed.line(),
                        failed.repeats() ? "" : VARIES,
                        List.of(),
                        Optional.of(failed.shown().replay()));
            case LabResult.Refused _ -> said(Verdict.COMPILE_ERROR, "Can't run", "");
            case LabResult.Undecided(String sentence) ->
                said(Verdict.JUDGE_ERROR, "Undecided", DisplaySanitizer.of(sentence));
        };
    }

    /// The scope that replays a judgement's story; empty if it has none.
    static Optional<TestScope> story(Judgement judgement) {
        Optional<LabResult.Shown> shown = switch (read(judgement)) {
            case LabResult.Passed passed -> passed.shown();
            case LabResult.Failed failed -> Optional.of(failed.shown());
            case LabResult.Refused _, LabResult.Undecided _ -> Optional.empty();
        };
        return shown.map(it -> new TestScope.Custom(List.of(it.story().json())));
    }

    /// Parses leniently: an imported judgement, or one for another exercise, may contain anything.
    private static LabResult read(Judgement judgement) {
        try {
            return LabGrader.read(judgement);
        } catch (IllegalArgumentException | NoSuchElementException e) {
            return new LabResult.Undecided("Onsite can't read the details of this result. Submit the code again.");
        }
    }

    private static LabOutcome said(Verdict verdict, String label, String sentence) {
        return new LabOutcome(verdict, label, "", sentence, 0, "", List.of(), Optional.empty());
    }

    private static LabOutcome passed(LabResult.Passed passed, TestScope scope) {
        if (scope instanceof TestScope.Custom) {
            boolean undecided = passed.undecided() > 0;
            return new LabOutcome(
                    undecided ? Verdict.JUDGE_ERROR : Verdict.ACCEPTED,
                    undecided ? "Undecided" : "No bug in this story",
                    "",
                    undecided ? "Onsite can't tell whether the responses in this story are right." : "",
                    0,
                    "That was only one story, and different timing may still break your code. Submit it to try them all.",
                    List.of(),
                    passed.shown().map(LabResult.Shown::replay));
        }
        String gist = "Onsite found no bug in "
                + StyledSentence.count(passed.stories(), "story", "stories")
                + (passed.undecided() == 0
                        ? "."
                        : ", and couldn't decide " + StyledSentence.number(passed.undecided()) + " of them.");
        boolean counts = scope instanceof TestScope.All;
        return new LabOutcome(
                Verdict.ACCEPTED,
                counts ? "Accepted" : "Samples pass",
                gist,
                "",
                0,
                counts
                        ? ""
                        : "Samples have few faults or none, and don't pass the stage. Submit your code to try it with all faults.",
                counts ? passed.grades().stream().map(LabOutcome::grade).toList() : List.of(),
                Optional.empty());
    }

    private static Grade grade(LabResult.Grade grade) {
        return new Grade(
                grade.label(),
                amount(grade.value(), grade.unit()),
                grade.ours().map(ours -> amount(ours, grade.unit())).orElse(""),
                grade.unit());
    }

    private static String amount(double value, String unit) {
        return (BigDecimal.valueOf(value).stripTrailingZeros().toPlainString() + " " + unit).strip();
    }
}
