package onsite.app.exercises.integration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.editor.EditorAdapter;
import onsite.app.platform.editor.EditorRequest;
import onsite.app.platform.editor.EditorView;
import onsite.app.platform.editor.StageHints;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.report.VerdictBadge;
import onsite.app.platform.report.VerdictSummary;
import onsite.app.platform.rounds.TimedStages;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import onsite.integration.IntegrationEvidence;
import onsite.integration.IntegrationExercise;
import onsite.integration.scenario.Transcript;

/// Adapts integration exercises to the shared editor. Each part is a stage.
final class IntegrationEditorAdapter implements EditorAdapter<IntegrationExercise> {
    private static final Html ADVICE = Markdown.render(
            "Start with the **Documentation** tab. A run plays one scenario, and shows each request with its headers and body.");

    @Override
    public List<String> stages(IntegrationExercise exercise) {
        return exercise.titles();
    }

    @Override
    public Optional<TimedStages> timing(IntegrationExercise exercise) {
        List<Integer> minutes =
                exercise.parts().stream().map(part -> part.plan().minutes()).toList();
        return Optional.of(new TimedStages("Part", minutes));
    }

    @Override
    public Html statement(EditorRequest<IntegrationExercise> request) {
        return request.part("exercises/integration/statement", request);
    }

    @Override
    public Html solution(EditorRequest<IntegrationExercise> request) {
        return request.part("exercises/integration/solution", request);
    }

    @Override
    public Optional<String> starter(IntegrationExercise exercise, int stage, Language language) {
        return stage == 1
                ? Optional.of(InitialEditorCode.join(exercise.starter(language).files()))
                : Optional.empty();
    }

    @Override
    public EditorView.Files files(IntegrationExercise exercise, int stage) {
        return new EditorView.Files.Several(List.of());
    }

    @Override
    public Optional<StageHints> guidance(IntegrationExercise exercise, int stage) {
        List<List<String>> hints =
                exercise.parts().stream().map(part -> part.plan().hints()).toList();
        int earlier = hints.stream().limit(stage - 1L).mapToInt(List::size).sum();
        return Optional.of(StageHints.numbered(earlier, List.of(), hints.get(stage - 1)));
    }

    @Override
    public Report report(IntegrationExercise exercise, GradedSubmission graded) {
        Judgement judgement = graded.judgement();
        if (judgement.cases().isEmpty()) {
            return Report.of(judgement);
        }
        var blocks = new ArrayList<ReportBlock>();
        String part = judgement
                .cases()
                .getLast()
                .stage()
                .map(number -> "Part " + number + ": ")
                .orElse("");
        judgement.failure().ifPresent(failure -> blocks.add(new ReportBlock.Paragraph(part + failure.firstMessage())));
        Optional<IntegrationEvidence> evidence = judgement.evidence(IntegrationEvidence.class);
        if (evidence.isPresent()) {
            blocks.addAll(requestsAndOutput(evidence.get()));
        } else {
            blocks.add(scenarios(judgement));
        }
        boolean sample = !graded.counts() && judgement.verdict() == Verdict.ACCEPTED;
        String label = judgement.verdict() == Verdict.JUDGE_ERROR ? "Not judged" : judgement.label();
        VerdictBadge badge = VerdictBadge.of(judgement.verdict(), sample ? "The sample passed" : label);
        String summary = sample ? "Submit to play the other scenarios." : VerdictSummary.passed(judgement, "scenario");
        return new Report(judgement.verdict(), badge.label(), badge, summary, judgement.diagnostics(), blocks);
    }

    private static List<ReportBlock> requestsAndOutput(IntegrationEvidence evidence) {
        Transcript transcript = evidence.shown();
        var output = new ReportBlock.Output(transcript.printed());
        if (transcript.rows().isEmpty()) {
            return List.of(output);
        }
        String title = evidence.shortest().isPresent() ? "The shortest run that shows it" : "Requests";
        return List.of(new TranscriptFigure(title, transcript), output);
    }

    private static ReportBlock scenarios(Judgement judgement) {
        List<String> lines = judgement.cases().stream()
                .map(each -> each.name() + ": " + each.message())
                .toList();
        return new ReportBlock.Items("Scenarios", lines);
    }

    @Override
    public String explaining(Verdict verdict) {
        return "Finding the shortest run that fails…";
    }

    @Override
    public Html advice(EditorRequest<IntegrationExercise> request) {
        return ADVICE;
    }

    @Override
    public String counted() {
        return "scenarios";
    }

    @Override
    public List<EditorView.Tab> tabs(EditorRequest<IntegrationExercise> request) {
        return List.of(new EditorView.Tab(
                "api", "Documentation", request.part("exercises/integration/api", request.exercise()), false));
    }
}
