package onsite.app.objectdesign;

import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.app.editor.CodeTask;
import onsite.app.editor.EditorRequest;
import onsite.app.editor.EditorView;
import onsite.app.editor.StageGuidance;
import onsite.app.store.StoredSubmission;
import onsite.app.submissions.EditorCode;
import onsite.app.web.Html;
import onsite.app.web.Markdown;
import onsite.exercise.Language;
import onsite.objects.ObjectDesign;

/// Adapts object designs to the shared editor.
final class ObjectDesignTask implements CodeTask<ObjectDesign> {
    /// Falls back to Java if the design doesn't exist in the language.
    private static DesignStageRef stage(ObjectDesign design, int stage, Language language) {
        DesignStageRef java = DesignStageRef.tasks(design).get(stage - 1);
        return java.in(language).orElse(java);
    }

    private static DesignStageRef stage(EditorRequest<ObjectDesign> request) {
        return stage(request.exercise(), request.stage(), request.language());
    }

    @Override
    public int stages(ObjectDesign design) {
        return design.stages().size();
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
        return request.part("objectdesign/" + name, request.shared(ObjectDesignView.class, () -> view(request)));
    }

    private static ObjectDesignView view(EditorRequest<ObjectDesign> request) {
        DesignStageRef task = stage(request);
        return new ObjectDesignView(
                task.design().refactoring().isPresent(),
                task.design().languages().size() == 1,
                task.language(),
                task.number(),
                request.attempt().parts(),
                StageRequirement.of(task.stage()),
                given(task),
                ClassDiagram.of(
                        task.stage().given(),
                        EditorCode.files(request.code().text()),
                        task.previous()
                                .flatMap(old -> request.attempt()
                                        .passed(old.number())
                                        .filter(passed -> passed.submission().language() == task.language())
                                        .map(passed -> old.withGiven(
                                                passed.submission().files())))
                                .orElseGet(TreeMap::new)));
    }

    private static List<ObjectDesignView.Given> given(DesignStageRef task) {
        Map<String, String> before = task.previous()
                .<Map<String, String>>map(old -> old.stage().given())
                .orElse(Map.of());
        return task.stage().given().entrySet().stream()
                .map(file -> new ObjectDesignView.Given(
                        file.getKey(), file.getValue(), !file.getValue().equals(before.get(file.getKey()))))
                .toList();
    }

    /// Until the design is solved, leaves out the parts that give away later stages.
    @Override
    public Html solution(EditorRequest<ObjectDesign> request) {
        DesignStageRef task = stage(request);
        var interview = DesignInterviewNotes.read(task.design().talk());
        var solution = new ObjectDesignView.Solution(
                task.language(),
                task.number(),
                ClassDiagram.of(
                        task.stage().given(),
                        task.stage().reference(),
                        task.previous()
                                .map(old -> old.withGiven(old.stage().reference()))
                                .orElseGet(TreeMap::new)),
                task.stage().reference(),
                request.solved() ? markdown(interview.strong()) : Optional.empty(),
                request.solved() ? markdown(interview.followUps()) : Optional.empty());
        return request.part("objectdesign/solution", solution);
    }

    private static Optional<Html> markdown(String text) {
        return Optional.of(text).filter(each -> !each.isEmpty()).map(Markdown::render);
    }

    @Override
    public Optional<String> starter(ObjectDesign design, int stage, Language language) {
        return Optional.of(EditorCode.join(DesignStarterFiles.of(stage(design, stage, language))));
    }

    @Override
    public EditorView.Files files(ObjectDesign design, int stage) {
        return new EditorView.Files.Several(design.languages().stream()
                .flatMap(language -> stage(design, stage, language).stage().reserved().stream())
                .toList());
    }

    @Override
    public Optional<StageGuidance> guidance(ObjectDesign design, int stage) {
        return Optional.of(DesignInterviewNotes.read(design.talk()).guidance(stage));
    }

    @Override
    public Html report(EditorRequest<ObjectDesign> request, StoredSubmission stored) {
        DesignStageRef task =
                stage(request.exercise(), request.stage(), stored.submission().language());
        Optional<StoredSubmission> before = task.previous()
                .flatMap(old -> request.user().journal().history().lastAccepted(old.id(), Optional.of(stored.id())));
        return request.part(
                "objectdesign/report", StageReport.of(stored, task, before, request.isAwaited(stored), request::next));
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
    public HttpStatus earlyHintStatus() {
        return HttpStatus.NOT_FOUND;
    }
}
