package onsite.app.lab;

import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import onsite.app.editor.CodeTask;
import onsite.app.editor.EditorRequest;
import onsite.app.editor.EditorView;
import onsite.app.editor.StageGuidance;
import onsite.app.store.StoredSubmission;
import onsite.app.web.Html;
import onsite.app.web.Markdown;
import onsite.exercise.Language;
import onsite.labs.Lab;

/// Adapts labs to the shared editor.
final class LabTask implements CodeTask<Lab> {
    /// The journal numbers hints across a whole lab, and reserves this many numbers for each stage.
    private static final int HINTS_PER_STAGE = 100;

    private static final Html ADVICE = Markdown.render(
            "Onsite tests your class in a simulator, with many different requests and failures. If it finds a bug, you get the shortest story that reproduces it.");

    private static LabStageRef stage(EditorRequest<Lab> request) {
        return new LabStageRef(request.exercise(), request.stage());
    }

    @Override
    public int stages(Lab lab) {
        return lab.stages().size();
    }

    @Override
    public Html statement(EditorRequest<Lab> request) {
        return request.part("lab/statement", LabView.of(stage(request), request.attempt(), request.language()));
    }

    @Override
    public Html solution(EditorRequest<Lab> request) {
        boolean whole = request.solved() || request.revealed().editorial();
        String reveal = request.attempt().address(request.stage(), revealPath(), request.language());
        return request.part("lab/solution", LabView.Solution.of(stage(request), request.language(), reveal, whole));
    }

    @Override
    public Optional<String> starter(Lab lab, int stage, Language language) {
        return Optional.ofNullable(lab.starters().get(language)).filter(_ -> stage == 1);
    }

    @Override
    public EditorView.Files files(Lab lab, int stage) {
        var names = new TreeMap<String, String>();
        lab.languages().forEach(language -> names.put(language.id(), lab.file(language)));
        return new EditorView.Files.One(names);
    }

    @Override
    public Optional<StageGuidance> guidance(Lab lab, int stage) {
        List<String> hints = lab.stages().get(stage - 1).hints();
        return Optional.of(new StageGuidance(List.of(), StageGuidance.numbered(HINTS_PER_STAGE * (stage - 1), hints)));
    }

    @Override
    public Html report(EditorRequest<Lab> request, StoredSubmission stored) {
        boolean settled =
                stored.judged().filter(StoredSubmission.Judged::explained).isPresent();
        String unfold = String.valueOf(request.context().queryParam("unfold"));
        LabReport report = LabReport.of(
                stored,
                stage(request),
                !settled && request.isAwaited(stored),
                unfold.matches("\\d{1,9}") ? OptionalInt.of(Integer.parseInt(unfold)) : OptionalInt.empty(),
                () -> NextLabRecommender.after(request.attempt().exercise(), request.user()));
        return request.part("lab/report", report);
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
    public HttpStatus earlyHintStatus() {
        return HttpStatus.NOT_FOUND;
    }
}
