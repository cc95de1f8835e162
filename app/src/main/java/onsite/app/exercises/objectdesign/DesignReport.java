package onsite.app.exercises.objectdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.report.VerdictBadge;
import onsite.app.platform.report.VerdictSummary;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.objectdesign.DesignEvidence;
import onsite.objectdesign.DesignReviewComment;
import onsite.objectdesign.DesignStage;
import onsite.objectdesign.ObjectDesign;
import onsite.objectdesign.Scenario;
import onsite.objectdesign.SubmittedDesign;

/// Describes a design's judgement: the failing scenario, regressions, the design review, and the rework.
final class DesignReport {
    private final ObjectDesign design;
    private final GradedSubmission graded;
    private final Judgement judgement;
    private final DesignStage stage;
    private final boolean accepted;

    /// The code that passed the previous stage, if it's in the same language.
    private final Optional<Submission> before;

    DesignReport(ObjectDesign design, GradedSubmission graded) {
        this.design = design;
        this.graded = graded;
        judgement = graded.judgement();
        int number = graded.stage(design.stages().size());
        stage = ObjectDesignEditorAdapter.stage(
                design, number, graded.submission().language());
        accepted = judgement.verdict() == Verdict.ACCEPTED;
        before = graded.previous()
                .filter(old -> old.language() == graded.submission().language());
    }

    Report build() {
        List<CaseResult> cases = judgement.cases();
        Optional<FailingScenario> scenario =
                judgement.failure().flatMap(failure -> FailingScenario.of(failure, judgement.verdict()));
        var blocks = new ArrayList<ReportBlock>();
        blocks.add(scenario.isPresent() ? scenario.get() : Report.failure(judgement));
        before.ifPresent(_ -> blocks.add(regressions()));
        blocks.add(new ReportBlock.Output(cases.isEmpty() ? "" : cases.getLast().printed()));
        blocks.add(new ReportBlock.Note("unmeasured", unmeasured()));
        blocks.add(new ReportBlock.Remarks(
                "Design review",
                DesignReviewComment.of(judgement).stream()
                        .map(it -> new ReportBlock.Remark(
                                it.file(),
                                it.line(),
                                it.principle(),
                                it.advice(),
                                it.quoteIn(graded.submission().files())))
                        .toList()));
        before.ifPresent(old -> blocks.addAll(rework(old)));
        if (accepted && !cases.isEmpty()) {
            blocks.add(
                    new ClassDiagramFigure(design, stage, graded.submission().files(), before.map(Submission::files)));
        }
        if (judgement.verdict() == Verdict.COMPILE_ERROR) {
            blocks.add(new MisfitDiagramFigure(
                    new SubmittedDesign(design, stage, graded.submission().files()).own()));
        }
        String headline = scenario.flatMap(FailingScenario::place)
                .flatMap(place -> place.unwritten(graded.submission().files()))
                .map(method -> "Write " + method + " first")
                .orElseGet(this::headline);
        return Report.of(judgement, VerdictBadge.of(judgement.verdict(), headline), summary(), blocks);
    }

    private String headline() {
        if (accepted && !graded.counts()) {
            return "Samples passed";
        }
        int number = stage.number();
        return switch (judgement.verdict()) {
            case ACCEPTED ->
                number == design.stages().size()
                        ? (number == 2 ? "Both" : "All " + number) + " stages passed"
                        : "Stage " + number + " passed";
            case COMPILE_ERROR -> "Doesn't compile";
            case JUDGE_ERROR -> "Not judged";
            case RUN_TIME_ERROR -> "Your code crashed";
            case WRONG_ANSWER, TIME_LIMIT_EXCEEDED, MEMORY_LIMIT_EXCEEDED, OUTPUT_LIMIT_EXCEEDED ->
                judgement.failure().map(FailingScenario::inShort).orElse(judgement.label());
        };
    }

    private String summary() {
        if (judgement.cases().isEmpty()) {
            return "";
        }
        if (accepted && !graded.counts()) {
            return "Submit to pass the stage.";
        }
        return judgement.testsPassed() == 0
                ? "0 of " + judgement.testsTotal() + " scenarios passed."
                : VerdictSummary.passed(judgement, "scenario");
    }

    /// The things that Onsite didn't check, as sentences.
    private String unmeasured() {
        String rework =
                "You passed stage %d in another language, so Onsite can't count how much code this requirement changed."
                        .formatted(stage.number() - 1);
        boolean switched = accepted && graded.previous().isPresent() && before.isEmpty();
        return (unassessed() + " " + (switched ? rework : "")).strip();
    }

    /// The rules only know some flaws, so their silence is no praise.
    private String unassessed() {
        Optional<String> skipped = judgement.evidence(DesignEvidence.class).flatMap(DesignEvidence::skipped);
        if (skipped.isPresent()) {
            return skipped.get();
        }
        if (!graded.counts() || !DesignReviewComment.of(judgement).isEmpty()) {
            return "";
        }
        if (accepted) {
            return "Onsite checked what your code does, but your design wasn't assessed. Its rules only know a few flaws, so compare yours with the solution.";
        }
        return judgement.verdict() == Verdict.COMPILE_ERROR
                ? "Onsite has no remarks on your design. Its rules only know a few flaws, so that isn't praise."
                : "";
    }

    private ReportBlock regressions() {
        List<String> old = stage.scenarios().stream()
                .filter(scenario -> scenario.stage() < stage.number())
                .map(Scenario::name)
                .toList();
        return new ReportBlock.Items(
                "Passed in stage " + (stage.number() - 1) + ", fails now",
                judgement.cases().stream()
                        .filter(played -> played.verdict() != Verdict.ACCEPTED && old.contains(played.name()))
                        .map(CaseResult::name)
                        .toList());
    }

    private List<ReportBlock> rework(Submission old) {
        DesignStage previous = ObjectDesignEditorAdapter.stage(design, stage.number() - 1, stage.language());
        var blocks = new ArrayList<ReportBlock>();
        if (accepted) {
            boolean hasGodClass = DesignReviewComment.aboutGodClass(judgement).isPresent();
            CodeChurnFigure.of(old.files(), graded.submission().files(), previous, stage, hasGodClass)
                    .ifPresent(blocks::add);
        }
        for (ChangedFile file :
                ChangedFile.between(old.files(), graded.submission().files())) {
            String change = file.change() + " since stage " + previous.number();
            blocks.add(new ReportBlock.Diff(
                    file.name(), change, file.diff(), accepted && file.change().equals("changed")));
        }
        return blocks;
    }
}
