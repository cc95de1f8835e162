package onsite.app.exercises.levels;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.editor.EditorAdapter;
import onsite.app.platform.editor.EditorRequest;
import onsite.app.platform.editor.EditorView;
import onsite.app.platform.editor.StageHints;
import onsite.app.platform.html.Html;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.report.VerdictBadge;
import onsite.app.platform.report.VerdictSummary;
import onsite.app.platform.rounds.StageRework;
import onsite.app.platform.rounds.TimedStages;
import onsite.catalog.LevelTask;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Signature;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;
import onsite.runner.language.StarterCode;

/// Adapts tasks with levels to the shared editor.
final class LevelsEditorAdapter implements EditorAdapter<LevelTask> {
    /// Leaves room between the numbers of two levels' hints, so that adding a hint doesn't renumber stored ones.
    static final int NUMBERS_PER_LEVEL = 10;

    @Override
    public List<String> stages(LevelTask task) {
        return task.levels().stream().map(LevelTask.Level::title).toList();
    }

    @Override
    public Optional<TimedStages> timing(LevelTask task) {
        List<Integer> minutes =
                task.levels().stream().map(LevelTask.Level::minutes).toList();
        return Optional.of(new TimedStages("Level", minutes));
    }

    @Override
    public Html statement(EditorRequest<LevelTask> request) {
        return request.part("exercises/levels/statement", request);
    }

    @Override
    public Html solution(EditorRequest<LevelTask> request) {
        return request.part("exercises/levels/solution", request);
    }

    @Override
    public List<EditorView.Tab> tabs(EditorRequest<LevelTask> request) {
        return List.of(
                new EditorView.Tab("input", "Your input", request.part("exercises/levels/input", request), false));
    }

    @Override
    public Optional<String> starter(LevelTask task, int stage, Language language) {
        return Optional.of(StarterCode.of(task.level(stage).problem().signature(), language));
    }

    @Override
    public String carriedForward(LevelTask task, int stage, Language language, String code) {
        return MethodStubs.of(task, stage, language).addTo(code);
    }

    @Override
    public Optional<StageHints> guidance(LevelTask task, int stage) {
        InterviewerNotes notes = task.level(stage).problem().interview();
        return Optional.of(StageHints.numbered(NUMBERS_PER_LEVEL * (stage - 1), notes.clarifications(), notes.hints()));
    }

    @Override
    public String explaining(Verdict verdict) {
        return verdict == Verdict.ACCEPTED ? "" : "Finding the shortest sequence of calls that fails…";
    }

    @Override
    public Report report(LevelTask task, GradedSubmission graded) {
        Judgement judgement = graded.judgement();
        int level = graded.stage(task.levels().size());
        Signature signature = task.level(level).problem().signature();
        List<ReportBlock> blocks = new ArrayList<>();
        Optional<FailingCalls> failing = judgement.failure().flatMap(failure -> FailingCalls.of(signature, failure));
        blocks.add(failing.isPresent() ? failing.get() : Report.failure(judgement));
        String failed = judgement.failure().map(Judgement.Failure::test).orElse("");
        judgement.cases().stream()
                .filter(test -> !test.printed().isEmpty()
                        && (failed.isEmpty() || test.name().equals(failed)))
                .findFirst()
                .ifPresent(test -> blocks.add(new ReportBlock.Output(test.printed())));
        if (graded.counts() && judgement.verdict() == Verdict.ACCEPTED) {
            graded.previous()
                    .flatMap(before -> StageRework.between(before, graded.submission()))
                    .ifPresent(rework -> rework.diff().files().forEach(file -> {
                        String change =
                                rework.lines() == 0 ? "only new code" : HumanFormat.count(rework.lines(), "old line");
                        blocks.add(new ReportBlock.Diff("What you changed", change, file.diff(), false));
                    }));
        }
        String broken = timing(task).orElseThrow().broken(judgement, level).stream()
                .findFirst()
                .map(earlier -> " Level " + earlier + " fails, too.")
                .orElse("");
        String summary = (VerdictSummary.of(judgement, graded.scope()) + broken).strip();
        return Report.of(judgement, VerdictBadge.of(judgement), summary, blocks);
    }
}
