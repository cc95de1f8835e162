package onsite.app.exercises.objectdesign;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.editor.EditorAdapter;
import onsite.app.platform.editor.EditorRequest;
import onsite.app.platform.editor.EditorView;
import onsite.app.platform.editor.StageHints;
import onsite.app.platform.html.Html;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.app.platform.text.RefusalReason;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import onsite.objectdesign.DesignStage;
import onsite.objectdesign.ObjectDesign;

/// Adapts object designs to the shared editor.
final class ObjectDesignEditorAdapter implements EditorAdapter<ObjectDesign> {
    /// Falls back to Java if the design doesn't exist in the language.
    static DesignStage stage(ObjectDesign design, int stage, Language language) {
        return design.in(language).orElse(design).stages().get(stage - 1);
    }

    @Override
    public List<String> stages(ObjectDesign design) {
        return design.stages().stream().map(DesignStage::title).toList();
    }

    @Override
    public Html statement(EditorRequest<ObjectDesign> request) {
        return part(request, "statement");
    }

    @Override
    public Html advice(EditorRequest<ObjectDesign> request) {
        return part(request, "advice");
    }

    @Override
    public List<EditorView.Tab> tabs(EditorRequest<ObjectDesign> request) {
        return List.of(new EditorView.Tab("classes", "Your classes", part(request, "yours"), true));
    }

    private static Html part(EditorRequest<ObjectDesign> request, String name) {
        var view = new ObjectDesignView(request, stage(request.exercise(), request.stage(), request.language()));
        return request.part("exercises/objectdesign/" + name, view);
    }

    @Override
    public Html solution(EditorRequest<ObjectDesign> request) {
        return part(request, "solution");
    }

    @Override
    public Optional<String> starter(ObjectDesign design, int stage, Language language) {
        return Optional.of(InitialEditorCode.join(DesignStarterFiles.of(design, stage(design, stage, language))));
    }

    @Override
    public EditorView.Files files(ObjectDesign design, int stage) {
        return new EditorView.Files.Several(design.languages().stream()
                .flatMap(language -> stage(design, stage, language).reserved().stream())
                .toList());
    }

    @Override
    public Optional<StageHints> guidance(ObjectDesign design, int stage) {
        return Optional.of(DesignInterviewNotes.read(design.talk()).guidance(stage));
    }

    @Override
    public Optional<StageHints> guidance(ObjectDesign design, int stage, Language language) {
        return guidance(design.in(language).orElse(design), stage);
    }

    @Override
    public Report report(ObjectDesign design, GradedSubmission graded) {
        return new DesignReport(design, graded).build();
    }

    @Override
    public String explaining(Verdict verdict) {
        return verdict == Verdict.ACCEPTED || verdict == Verdict.COMPILE_ERROR
                ? "Reviewing your design…"
                : "Finding the shortest scenario that fails…";
    }

    @Override
    public String counted() {
        return "scenarios";
    }

    @Override
    public boolean runsSamples() {
        return false;
    }

    @Override
    public RefusalReason earlyHintRefusal() {
        return RefusalReason.NOT_FOUND;
    }
}
