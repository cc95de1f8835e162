package onsite.app.exercises.questions;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.answers.QuestionFinder;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.files.Documents;
import onsite.app.platform.html.Form;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.app.platform.registry.PastedQuestion;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.web.FileUpload;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;

/// Routes that turn a résumé into questions. The candidate picks a line, or confirms a request in which a model picks
/// several. Only those lines are stored, so these forms have no drafts.
public final class ResumePages implements Routes {

    private static final String PATH = PastedQuestionPages.PATH + "/resume";
    private static final String SENT = PATH + "/sent";
    private static final int RESUME_MAX = 20_000;

    /// What a request counts toward.
    private static final String SUBJECT = "resume";

    /// @param lines to pick from
    /// @param server the model that could pick instead
    /// @param failure why it hasn't; may be empty
    public record Choice(Form form, List<String> lines, Optional<LlmEndpoint> server, String failure) {

        public String instructions() {
            return ClaimRequest.INSTRUCTIONS;
        }
    }

    /// A stored line of the résumé.
    public record SavedLine(ExerciseId id, String text, boolean isChecked) {}

    public record Saved(List<SavedLine> lines) {}

    private final AppContext app;
    private final ClaimPicker picker;

    ResumePages(AppContext app) {
        this.app = app;
        this.picker = new ClaimPicker(app);
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, app.withUser((user, context) -> showSaved(user, context, List.of())));
        routes.get(SENT, app.withUser(this::showSent));
        routes.post(PATH, app.withUser(this::preview));
        routes.post(PATH + "/file", context -> FileUpload.sendText(context, Documents.SIZE, Documents::read));
        routes.post(PATH + "/send", app.withUser(this::send));
        routes.post(PATH + "/wait", app.withUser(this::await));
    }

    private void preview(UserContext user, Context context) {
        Form form = typed(context);
        boolean hasModel = app.model(user).server().isPresent();
        if (!form.hasComplaints()
                && !hasModel
                && ResumeLines.of(form.value("resume")).isEmpty()) {
            form.complain("resume", "Paste what you did in your jobs, with one sentence or bullet on each line.");
        }
        if (form.hasComplaints()) {
            new PastedQuestionPages(app).show(user, context.status(HttpStatus.UNPROCESSABLE_CONTENT), form);
        } else {
            offer(user, context, form, "");
        }
    }

    private static Form typed(Context context) {
        var form = new Form(Map.of("resume", FormParams.field(context, "resume").replace("\r\n", "\n")));
        form.require("resume", "Paste your résumé.");
        if (form.value("resume").length() > RESUME_MAX) {
            form.complain("resume", "A résumé can have up to 20,000 characters. Paste only your recent jobs.");
        }
        return form;
    }

    private void offer(UserContext user, Context context, Form form, String failure) {
        List<String> lines = form.hasComplaints() ? List.of() : ResumeLines.of(form.value("resume"));
        var view = new Choice(form, lines, app.model(user).server(), failure);
        app.show(context, "exercises/questions/resume", "Your résumé", Section.PRACTICE, view);
    }

    /// Sends it only to the server that the page named.
    private void send(UserContext user, Context context) {
        Form form = typed(context);
        Optional<LanguageModelClient> model = app.model(user)
                .clientAfterYes(SUBJECT)
                .filter(client -> client.server().serverDigest().equals(FormParams.field(context, "server")));
        if (form.hasComplaints()) {
            offer(user, context.status(HttpStatus.UNPROCESSABLE_CONTENT), form, "");
        } else if (model.isEmpty()) {
            offer(
                    user,
                    context.status(HttpStatus.CONFLICT),
                    form,
                    "The model in Setup has changed, so Onsite sent nothing.");
        } else if (!picker.start(user, model.get(), form.value("resume"))) {
            offer(
                    user,
                    context.status(HttpStatus.CONFLICT),
                    form,
                    "The model is still reading the résumé that you sent before. Try again in a moment.");
        } else {
            context.redirect(SENT, HttpStatus.SEE_OTHER);
        }
    }

    private void await(UserContext user, Context context) {
        picker.await(user);
        context.redirect(SENT, HttpStatus.SEE_OTHER);
    }

    private void showSent(UserContext user, Context context) {
        switch (picker.state(user).orElse(new ClaimPicker.Picked(List.of()))) {
            case ClaimPicker.Running _ ->
                app.show(
                        context, "exercises/questions/resume-waiting", "Your résumé", Section.PRACTICE, PATH + "/wait");
            case ClaimPicker.Failed failed ->
                offer(user, context, new Form(Map.of("resume", failed.resume())), failed.sentence());
            case ClaimPicker.Picked picked -> showSaved(user, context, picked.ids());
        }
    }

    /// @param picked the ids to check; if none of them exists, the newest lines are checked
    private void showSaved(UserContext user, Context context, List<String> picked) {
        List<JournalEntry<PastedQuestion>> all = savedLines(user);
        List<String> ids = all.stream().map(JournalEntry::id).toList();
        List<String> checked = ids.stream().anyMatch(picked::contains)
                ? picked
                : ids.reversed().stream()
                        .limit(PastedQuestion.LINES_PER_ROUND_MAX)
                        .toList();
        List<SavedLine> lines = all.stream()
                .map(entry -> new SavedLine(
                        ExerciseId.question(new Slug(entry.id())), entry.body().text(), checked.contains(entry.id())))
                .toList();
        app.show(context, "exercises/questions/resume-lines", "Your résumé", Section.PRACTICE, new Saved(lines));
    }

    static List<JournalEntry<PastedQuestion>> savedLines(UserContext user) {
        return user.journal().entries(PastedQuestion.KIND).current().stream()
                .filter(entry ->
                        entry.body().kind() == PastedQuestion.Kind.RESUME_LINE && QuestionFinder.hasValidId(entry))
                .toList();
    }
}
