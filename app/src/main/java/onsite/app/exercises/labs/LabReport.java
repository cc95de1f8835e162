package onsite.app.exercises.labs;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.report.Report;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.report.VerdictBadge;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.exercise.Judgement;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.labs.LabResult;
import onsite.labs.LabStage;
import onsite.labs.world.BaselineResult;

/// Describes a lab's judgement: the verdict, then the story that explains it, or what the code costs.
record LabReport(LabStage stage, Judgement judgement, TestScope scope) {
    private static final String VARIES =
            "This story doesn't end the same way each time. Your code probably depends on the order of a hash map or set."
                    + " Sort before you loop over one, and the story will repeat.";
    private static final String ONE_STORY =
            "That was only one story, and different timing may still break your code. Submit it to try them all.";
    private static final String SAMPLES =
            "Samples have few faults or none, and don't pass the stage. Submit your code to try it with all faults.";

    Report build() {
        return switch (read(judgement)) {
            case LabResult.Passed passed -> scope instanceof TestScope.Custom ? replayed(passed) : passed(passed);
            case LabResult.Failed failed -> failed(failed);
            case LabResult.Refused _ -> report(Verdict.COMPILE_ERROR, "Can't run", "", List.of());
            case LabResult.Undecided(String why) ->
                report(Verdict.JUDGE_ERROR, "Undecided", "", List.of(new ReportBlock.Paragraph(why)));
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

    /// An imported judgement, or one for another exercise, may have cases instead of a lab's evidence.
    static LabResult read(Judgement judgement) {
        if (!judgement.cases().isEmpty()) {
            return new LabResult.Undecided("Onsite can't read the details of this result. Submit the code again.");
        }
        return LabResult.of(judgement);
    }

    /// Passing a single story isn't shown in green, because even code that does nothing passes some.
    private Report report(Verdict verdict, String label, String summary, List<ReportBlock> blocks) {
        VerdictBadge badge = verdict == Verdict.ACCEPTED && scope instanceof TestScope.Custom
                ? new VerdictBadge(label, "circle-dot", VerdictBadge.WAITING.tone())
                : VerdictBadge.of(verdict, label);
        return new Report(verdict, label, badge, summary, judgement.diagnostics(), blocks);
    }

    private Report failed(LabResult.Failed failed) {
        List<ReportBlock> story = List.of(new LabReplayFigure(
                failed.shown().replay(),
                true,
                DisplaySanitizer.of(failed.sentence()),
                failed.line(),
                failed.repeats() ? "" : VARIES));
        String tried = "Onsite tried " + StyledText.count(failed.passed() + 1L, "story", "stories") + ".";
        return scope instanceof TestScope.Custom
                ? report(Verdict.WRONG_ANSWER, "This story goes wrong", "", story)
                : report(Verdict.WRONG_ANSWER, "Bug found", tried, story);
    }

    private Report replayed(LabResult.Passed passed) {
        boolean undecided = passed.undecided() > 0;
        var blocks = new ArrayList<ReportBlock>();
        if (undecided) {
            blocks.add(new ReportBlock.Paragraph("Onsite can't tell whether the responses in this story are right."));
        }
        blocks.add(new ReportBlock.Paragraph(ONE_STORY));
        passed.shown()
                .ifPresent(it -> blocks.add(new LabReplayFigure(it.replay(), false, "What your servers did", 0, "")));
        return undecided
                ? report(Verdict.JUDGE_ERROR, "Undecided", "", blocks)
                : report(Verdict.ACCEPTED, "No bug in this story", "", blocks);
    }

    private Report passed(LabResult.Passed passed) {
        String summary = "Onsite found no bug in "
                + StyledText.count(passed.stories(), "story", "stories")
                + (passed.undecided() == 0
                        ? "."
                        : ", but " + StyledText.number(passed.undecided())
                                + " of them had too many possible outcomes to check.");
        return scope instanceof TestScope.All
                ? report(Verdict.ACCEPTED, "Accepted", summary, List.of(costs(passed.grades())))
                : report(Verdict.ACCEPTED, "Samples pass", summary, List.of(new ReportBlock.Paragraph(SAMPLES)));
    }

    /// Compares the measurements with those of the reference solution, other designs and real systems.
    private ReportBlock costs(List<LabResult.Grade> grades) {
        var header = new ArrayList<>(List.of("Lower is better", "Yours", "Ours"));
        stage.benchmarks().forEach(other -> header.add(other.name()));
        String note = "All of them ran under the same load. "
                + (stage.alternatives().isEmpty()
                        ? "The explanation after the last stage says why they differ."
                        : "The Solution tab has their code.");
        return new ReportBlock.Table(
                "What it costs",
                header,
                grades.stream().map(this::row).toList(),
                stage.benchmarks().isEmpty() ? "" : note);
    }

    private List<String> row(LabResult.Grade grade) {
        var row = new ArrayList<>(
                List.of(grade.label(), amount(Optional.of(grade.value()), grade), amount(grade.ours(), grade)));
        for (BaselineResult other : stage.benchmarks()) {
            row.add(amount(Optional.ofNullable(other.measured().get(grade.label())), grade));
        }
        return row;
    }

    /// Empty if it wasn't measured.
    private static String amount(Optional<Double> value, LabResult.Grade grade) {
        return value.map(it ->
                        (BigDecimal.valueOf(it).stripTrailingZeros().toPlainString() + " " + grade.unit()).strip())
                .orElse("");
    }
}
