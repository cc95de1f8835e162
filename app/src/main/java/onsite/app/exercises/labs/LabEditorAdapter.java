package onsite.app.exercises.labs;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import onsite.app.platform.editor.EditorAdapter;
import onsite.app.platform.editor.EditorRequest;
import onsite.app.platform.editor.EditorView;
import onsite.app.platform.editor.StageHints;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.text.RefusalReason;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import onsite.labs.Lab;
import onsite.labs.LabStage;

/// Adapts labs to the shared editor.
final class LabEditorAdapter implements EditorAdapter<Lab> {
    /// The journal numbers hints across a whole lab, and reserves this many numbers for each stage.
    private static final int HINTS_PER_STAGE = 100;

    private static final Html ADVICE = Markdown.render(
            "Onsite tests your class in a simulator, with many different requests and failures. If it finds a bug, you get the shortest story that reproduces it.");

    @Override
    public List<String> stages(Lab lab) {
        return lab.stages().stream().map(LabStage::title).toList();
    }

    @Override
    public Html statement(EditorRequest<Lab> request) {
        return request.part("exercises/labs/statement", new LabView(request));
    }

    @Override
    public Html solution(EditorRequest<Lab> request) {
        return request.part("exercises/labs/solution", new LabView(request));
    }

    @Override
    public Optional<String> starter(Lab lab, int stage, Language language) {
        return stage == 1 ? Optional.ofNullable(lab.starters().get(language)) : Optional.empty();
    }

    @Override
    public EditorView.Files files(Lab lab, int stage) {
        var names = new TreeMap<String, String>();
        lab.languages().forEach(language -> names.put(language.id(), lab.file(language)));
        return new EditorView.Files.One(names);
    }

    @Override
    public Optional<StageHints> guidance(Lab lab, int stage) {
        List<String> hints = lab.stages().get(stage - 1).hints();
        return Optional.of(StageHints.numbered(HINTS_PER_STAGE * (stage - 1), List.of(), hints));
    }

    @Override
    public Report report(Lab lab, GradedSubmission graded) {
        LabStage stage = lab.stages().get(graded.stage(lab.stages().size()) - 1);
        return new LabReport(stage, graded.judgement(), graded.scope()).build();
    }

    @Override
    public String explaining(Verdict verdict) {
        return "Finding the shortest story…";
    }

    @Override
    public Optional<Recommendation> next(EditorRequest<Lab> request) {
        return NextLabRecommender.after(request.attempt().exercise(), request.user());
    }

    @Override
    public Html advice(EditorRequest<Lab> request) {
        return ADVICE;
    }

    @Override
    public String counted() {
        return "stories";
    }

    @Override
    public boolean opensSolutionsByStage() {
        return true;
    }

    @Override
    public RefusalReason earlyHintRefusal() {
        return RefusalReason.NOT_FOUND;
    }
}
