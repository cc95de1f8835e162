package onsite.app.objectdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import onsite.app.practice.CompilerMessageView;
import onsite.app.practice.NextStep;
import onsite.app.store.StoredSubmission;
import onsite.app.submissions.VerdictBadge;
import onsite.app.submissions.VerdictSummary;
import onsite.app.text.DisplaySanitizer;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Verdict;
import onsite.objects.DesignRemark;
import onsite.objects.Scenario;

/// The view model of a submission for one stage: the verdict, then its evidence.
///
/// @param address the URL of the stage's page
/// @param language such as `python`
/// @param verdict such as `Van C is refused`; empty if there is none
/// @param pending whether the verdict is still being computed
/// @param explaining whether the judge is still shrinking the failing scenario
/// @param passed how many scenarios, as a sentence; may be empty
/// @param message why no scenario could run; may be empty
/// @param lost regressions: the scenarios that passed at the previous stage, and fail now
/// @param printed the failing code's output
/// @param remarks from the design review
/// @param unmeasured what Onsite didn't check in accepted code, as sentences; may be empty
/// @param rework since the previous stage; empty at the first
/// @param classes the submitted classes; empty if no scenario could run
/// @param next the next stage's requirement
/// @param upNext the recommendation after the last stage
public record StageReport(
        String id,
        int stage,
        int stages,
        String address,
        String language,
        Optional<VerdictBadge> verdict,
        boolean accepted,
        boolean pending,
        boolean explaining,
        String passed,
        String message,
        List<CompilerMessageView> messages,
        Optional<FailingScenario> story,
        List<String> lost,
        String printed,
        List<DesignRemark> remarks,
        String unmeasured,
        Optional<Comparison> rework,
        Optional<ClassDiagram> classes,
        Optional<Next> next,
        Optional<NextStep> upNext) {

    /// @param good lines that the reference solution had to change
    /// @param tangled lines that a badly structured solution had to change
    public record Comparison(ReworkMetric yours, int good, int tangled) {
        /// The value of the longest bar.
        public int most() {
            return Math.max(1, Math.max(yours.lines(), Math.max(good, tangled)));
        }
    }

    /// @param title in the interviewer's words
    /// @param address of the page
    public record Next(int stage, String title, String address) {}

    public StageReport {
        messages = List.copyOf(messages);
        lost = List.copyOf(lost);
        remarks = List.copyOf(remarks);
    }

    /// @param task in the language of the submission
    /// @param passed the submission that had passed the previous stage when this one was made
    static StageReport of(
            StoredSubmission stored,
            DesignStageRef task,
            Optional<StoredSubmission> passed,
            boolean awaited,
            Supplier<Optional<NextStep>> upNext) {
        Optional<StoredSubmission> before = passed.filter(
                old -> old.submission().language() == stored.submission().language());
        Optional<Judgement> judged = stored.judgement();
        Verdict verdict = judged.map(Judgement::verdict).orElse(Verdict.JUDGE_ERROR);
        boolean accepted = verdict == Verdict.ACCEPTED;
        Optional<Judgement.Failure> failure = judged.flatMap(Judgement::failure);
        Optional<FailingScenario> story = failure.flatMap(each -> FailingScenario.of(each, verdict));
        boolean explaining = stored.judged().filter(each -> !each.explained()).isPresent();
        return new StageReport(
                stored.id().text(),
                task.number(),
                task.design().stages().size(),
                task.editor(),
                stored.submission().language().id(),
                judged.map(judgement -> sign(judgement, story, stored, task)),
                accepted,
                judged.isEmpty() && awaited,
                explaining,
                judged.filter(each -> !each.cases().isEmpty())
                        .map(each -> VerdictSummary.passed(each, "scenario"))
                        .orElse(""),
                story.isPresent() ? "" : failure.map(Judgement.Failure::message).orElse(""),
                judged.filter(each -> each.verdict() == Verdict.COMPILE_ERROR)
                        .map(CompilerMessageView::of)
                        .orElse(List.of()),
                story,
                before.isPresent() ? judged.map(each -> lost(each, task)).orElse(List.of()) : List.of(),
                judged.map(StageReport::printed).orElse(""),
                judged.map(DesignRemark::of).orElse(List.of()),
                accepted ? unmeasured(task, passed.isPresent() && before.isEmpty()) : "",
                before.flatMap(old -> comparison(old, stored, task)),
                judged.filter(each -> !each.cases().isEmpty()).map(_ -> classes(before, stored, task)),
                task.next()
                        .filter(_ -> accepted)
                        .map(next -> new Next(next.number(), next.stage().title(), next.editor())),
                accepted && task.isLast() && !explaining ? upNext.get() : Optional.empty());
    }

    private static String unmeasured(DesignStageRef task, boolean switched) {
        String review =
                "Onsite checked what your code does. It only reviews the design of Java code, so compare yours with the solution.";
        String rework =
                "You passed stage %d in another language, so Onsite can't count how many lines this requirement changed."
                        .formatted(task.number() - 1);
        return ((task.stage().isReviewed() ? "" : review) + " " + (switched ? rework : "")).strip();
    }

    private static VerdictBadge sign(
            Judgement judgement, Optional<FailingScenario> story, StoredSubmission stored, DesignStageRef task) {
        return VerdictBadge.of(
                judgement.verdict(),
                story.flatMap(FailingScenario::place)
                        .flatMap(place -> place.unwritten(stored.submission().files()))
                        .map(method -> "Write " + method + " first")
                        .orElseGet(() -> headline(judgement, task)));
    }

    private static String headline(Judgement judgement, DesignStageRef task) {
        return switch (judgement.verdict()) {
            case ACCEPTED ->
                task.isLast()
                        ? (task.number() == 2 ? "Both" : "All " + task.number()) + " stages passed"
                        : "Stage " + task.number() + " passed";
            case COMPILE_ERROR -> "Doesn't compile";
            case JUDGE_ERROR -> "Not judged";
            case RUN_TIME_ERROR -> "Your code crashed";
            case WRONG_ANSWER, TIME_LIMIT_EXCEEDED, MEMORY_LIMIT_EXCEEDED, OUTPUT_LIMIT_EXCEEDED ->
                judgement.failure().map(FailingScenario::inShort).orElse(judgement.label());
        };
    }

    private static List<String> lost(Judgement judgement, DesignStageRef task) {
        List<String> old = task.stage().scenarios().stream()
                .filter(scenario -> scenario.stage() < task.number())
                .map(Scenario::name)
                .toList();
        var lost = new ArrayList<String>();
        for (CaseResult played : judgement.cases()) {
            if (played.verdict() != Verdict.ACCEPTED && old.contains(played.name())) {
                lost.add(played.name());
            }
        }
        return lost;
    }

    private static String printed(Judgement judgement) {
        return judgement.cases().isEmpty()
                ? ""
                : DisplaySanitizer.of(judgement.cases().getLast().printed());
    }

    private static ClassDiagram classes(Optional<StoredSubmission> before, StoredSubmission now, DesignStageRef task) {
        return ClassDiagram.of(
                task.stage().given(),
                now.submission().files(),
                task.previous()
                        .flatMap(old -> before.map(
                                each -> old.withGiven(each.submission().files())))
                        .orElseGet(TreeMap::new));
    }

    private static Optional<Comparison> comparison(StoredSubmission before, StoredSubmission now, DesignStageRef task) {
        return task.previous()
                .map(DesignStageRef::stage)
                .map(old -> new Comparison(
                        ReworkMetric.between(
                                before.submission().files(), now.submission().files()),
                        ReworkMetric.between(old.reference(), task.stage().reference())
                                .lines(),
                        ReworkMetric.between(old.tangled(), task.stage().tangled())
                                .lines()));
    }
}
