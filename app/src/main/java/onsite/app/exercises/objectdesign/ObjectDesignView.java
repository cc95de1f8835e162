package onsite.app.exercises.objectdesign;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.editor.EditorRequest;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.html.StatementSection;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.text.HumanFormat;
import onsite.objectdesign.DesignStage;
import onsite.objectdesign.ObjectDesign;

/// The view model of one stage of an object design in the editor.
public record ObjectDesignView(EditorRequest<ObjectDesign> request, DesignStage stage) {

    /// The interviewer's words, as Markdown: everything before the statement's first heading.
    public static String prompt(DesignStage stage) {
        int heading = ("\n" + stage.statement()).indexOf("\n## ");
        return heading < 0 ? stage.statement() : stage.statement().substring(0, heading);
    }

    /// Examples and other details.
    public List<StatementSection> details() {
        return StatementSection.of(stage.statement().substring(prompt(stage).length()));
    }

    /// The diagram of the code in the editor. Memoized, because the layout is slow and two tabs show it.
    public ClassDiagram classes() {
        return request.shared(ClassDiagram.class, () -> {
            Optional<Map<String, String>> before = request.attempt()
                    .passed(stage.number() - 1)
                    .map(StoredSubmission::submission)
                    .filter(passed -> passed.language() == stage.language())
                    .map(Submission::files);
            return diagram(InitialEditorCode.files(request.code().text()), before);
        });
    }

    public ClassDiagram referenceClasses() {
        return diagram(stage.reference(), previous().map(DesignStage::reference));
    }

    private ClassDiagram diagram(Map<String, String> files, Optional<Map<String, String>> before) {
        return new ClassDiagramFigure(request.exercise(), stage, files, before).diagram();
    }

    private Optional<DesignStage> previous() {
        return Optional.of(stage.number() - 1)
                .filter(number -> number > 0)
                .map(number -> ObjectDesignEditorAdapter.stage(request.exercise(), number, stage.language()));
    }

    /// The points that a strong candidate makes. Like the [#followUps], they give away later stages, so they're
    /// empty until the design is solved.
    public Optional<Html> strong() {
        return onceSolved(notes().strong());
    }

    public Optional<Html> followUps() {
        return onceSolved(notes().followUps());
    }

    private DesignInterviewNotes notes() {
        return DesignInterviewNotes.read(
                request.exercise().in(stage.language()).orElseThrow().talk());
    }

    private Optional<Html> onceSolved(String markdown) {
        return request.solved() && !markdown.isEmpty() ? Optional.of(Markdown.render(markdown)) : Optional.empty();
    }

    /// The language's term for a class.
    public String noun() {
        return stage.language() == Language.GO ? "type" : "class";
    }

    public String nouns() {
        return stage.language() == Language.GO ? "types" : "classes";
    }

    /// Whether the interviewer added or changed this provided file at this stage.
    public boolean isChanged(String file) {
        String text = stage.given().getOrDefault(file, "");
        return previous().filter(old -> text.equals(old.given().get(file))).isEmpty();
    }

    /// The files that the interviewer changed at this stage, such as `Size and Vehicle`.
    public String changed() {
        List<String> names = stage.given().keySet().stream()
                .filter(this::isChanged)
                .map(file -> file.replace(".java", ""))
                .toList();
        return HumanFormat.list(names);
    }
}
