package onsite.app.exercises.questions;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PastedQuestion;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Slug;

/// Routes to paste, edit and delete the candidate's own behavioral questions. The page also sends coding and design
/// questions to their features, and a résumé to [ResumePages].
public record PastedQuestionPages(AppContext app) implements Routes {

    public static final String PATH = "/paste";

    /// @param hasResume whether any line of a résumé is stored
    /// @param deleted the id of the question that was just deleted
    public record New(Form form, boolean hasResume, Optional<String> deleted) {}

    /// @param seen see [FormParams#seen]
    public record Edit(String id, Form form, String seen) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, app.withUser(this::start));
        routes.post(PATH, RepeatedForms.once(app.withUser(this::add)));

        routes.get(PATH + "/{id}", app.withUser(this::open));
        routes.post(PATH + "/{id}", app.withUser(this::update));
        routes.post(PATH + "/{id}/delete", app.withUser(this::delete));
        routes.post(PATH + "/{id}/restore", app.withUser(this::restore));
    }

    private void start(UserContext user, Context context) {
        show(
                user,
                context,
                new Form(Map.of("text", FormParams.query(context, "text").orElse(""))));
    }

    void show(UserContext user, Context context, Form form) {
        Optional<String> deleted = FormParams.query(context, "deleted")
                .filter(Slug::isSlug)
                .flatMap(stored(user)::find)
                .filter(JournalEntry::removed)
                .map(JournalEntry::id);
        app.show(
                context,
                "exercises/questions/paste",
                "Paste a question",
                Section.PRACTICE,
                new New(form, !ResumePages.savedLines(user).isEmpty(), deleted));
    }

    private void add(UserContext user, Context context) {
        boolean isLine = context.formParam("line") != null;
        PastedQuestion.Kind kind = isLine ? PastedQuestion.Kind.RESUME_LINE : kind(context, PastedQuestion.Kind.STORY);
        Form form = typed(FormParams.field(context, isLine ? "line" : "text"), kind);
        Optional<String> id =
                form.hasComplaints() ? Optional.empty() : new PastedQuestionStore(app, user).add(question(form, kind));
        if (id.isPresent()) {
            user.drafts().closeForm(context);
            redirectTo(context, id.get());
            return;
        }
        if (!form.hasComplaints()) {
            form.complain("text", PastedQuestionStore.FULL);
        }
        show(user, context.status(HttpStatus.UNPROCESSABLE_CONTENT), form);
    }

    private static PastedQuestion.Kind kind(Context context, PastedQuestion.Kind otherwise) {
        return KebabCaseEnum.of(PastedQuestion.Kind.class, FormParams.field(context, "kind"))
                .orElse(otherwise);
    }

    /// The form keeps the line breaks, because a coding question may have come by the wrong button.
    private static Form typed(String text, PastedQuestion.Kind kind) {
        var form = new Form(Map.of("text", text, "kind", kind.id()));
        String tidy = ResumeLines.tidy(text);
        if (tidy.isBlank()) {
            form.complain("text", "Paste a question.");
        } else if (tidy.length() > PastedQuestion.TEXT_MAX) {
            form.complain(
                    "text",
                    kind == PastedQuestion.Kind.RESUME_LINE
                            ? "A line of your résumé can have up to 1,000 characters."
                            : "A behavioral question can have up to 1,000 characters. Paste one question at a time.");
        }
        return form;
    }

    private static PastedQuestion question(Form form, PastedQuestion.Kind kind) {
        return new PastedQuestion(kind, ResumeLines.tidy(form.value("text")));
    }

    private static void redirectTo(Context context, String id) {
        context.redirect(ExerciseRegistry.address(ExerciseId.question(new Slug(id))), HttpStatus.SEE_OTHER);
    }

    private void open(UserContext user, Context context) {
        JournalEntry<PastedQuestion> entry = entry(user, context);
        edit(
                context,
                entry,
                new Form(Map.of(
                        "text", entry.body().text(), "kind", entry.body().kind().id())));
    }

    private void edit(Context context, JournalEntry<PastedQuestion> entry, Form form) {
        var view = new Edit(entry.id(), form, FormParams.seen(Optional.of(entry.at())));
        app.show(context, "exercises/questions/pasted", "Edit your question", Section.PRACTICE, view);
    }

    private void update(UserContext user, Context context) {
        JournalEntry<PastedQuestion> entry = entry(user, context);
        PastedQuestion.Kind kind = kind(context, entry.body().kind());
        Form form = typed(FormParams.field(context, "text"), kind);
        if (!form.hasComplaints()
                && FormParams.isOutdated(context, entry.at())
                && !question(form, kind).equals(entry.body())) {
            form.complain("text", "This question was changed in another tab. Save again to keep your version.");
        }
        if (form.hasComplaints()) {
            edit(context.status(HttpStatus.UNPROCESSABLE_CONTENT), entry, form);
        } else {
            stored(user).put(entry.id(), question(form, kind), app.now());
            user.drafts().closeForm(context);
            redirectTo(context, entry.id());
        }
    }

    private void delete(UserContext user, Context context) {
        String id = entry(user, context).id();
        stored(user).remove(id, app.now());
        context.redirect(FormParams.address(PATH, Map.of("deleted", id)), HttpStatus.SEE_OTHER);
    }

    private void restore(UserContext user, Context context) {
        String id = entry(user, context).id();
        stored(user).restore(id, app.now());
        redirectTo(context, id);
    }

    /// Finds deleted ones, too.
    private static JournalEntry<PastedQuestion> entry(UserContext user, Context context) {
        return Optional.of(context.pathParam("id"))
                .filter(Slug::isSlug)
                .flatMap(stored(user)::find)
                .orElseThrow(() -> Refusals.notFound("No such question", "This question doesn't exist."));
    }

    private static JournalEntries<PastedQuestion> stored(UserContext user) {
        return user.journal().entries(PastedQuestion.KIND);
    }
}
