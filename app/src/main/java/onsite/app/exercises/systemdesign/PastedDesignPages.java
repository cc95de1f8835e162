package onsite.app.exercises.systemdesign;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpStatus;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.modelclient.BackgroundRequests;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.app.platform.practice.SelfRatingView;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PastedDesign;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.Question;
import onsite.systemdesign.DesignBrief;

/// Routes to paste, edit, rate and delete a design question. Its interview starts like any other.
public record PastedDesignPages(AppContext app, BackgroundRequests requests) implements Routes {
    public static final String PATH = "/pasted-designs";

    /// @param model the name of the one that would get the question
    /// @param deleted the id of the question that was just deleted
    public record New(Form form, Optional<String> model, Optional<String> deleted) {}

    /// @param seen see [FormParams#seen]
    public record Edit(String id, Form form, String seen) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, app.withUser(this::showForm));
        routes.post(PATH, RepeatedForms.once(app.withUser(this::add)));
        routes.get(PATH + "/{id}", app.withUser(this::open));
        routes.post(PATH + "/{id}", app.withUser(this::update));
        routes.post(
                PATH + "/{id}/propose", action((user, entry) -> proposals(user).start(entry)));
        routes.post(PATH + "/{id}/wait", action((user, entry) -> proposals(user).await(entry)));
        routes.post(PATH + "/{id}/restore", action((user, entry) -> stored(user).restore(entry.id(), app.now())));
        routes.post(PATH + "/{id}/delete", app.withUser(this::delete));
        app.addRating(
                routes,
                PATH + "/{id}",
                (user, context) -> user.exercises()
                        .named(SystemDesignType.KIND, entry(user, context).id()));
    }

    /// Nothing measures the design, so the candidate says when it should come back.
    static SelfRatingView rating(UserContext user, ExerciseInfo exercise) {
        return user.rating()
                .view(exercise, _ -> Optional.empty())
                .at(PATH + "/" + exercise.id().slug());
    }

    private void showForm(UserContext user, Context context) {
        show(
                user,
                context,
                new Form(Map.of("text", FormParams.query(context, "text").orElse(""))));
    }

    private void show(UserContext user, Context context, Form form) {
        Optional<String> deleted = FormParams.query(context, "deleted")
                .flatMap(new PastedDesigns(user.journal())::find)
                .filter(JournalEntry::removed)
                .map(JournalEntry::id);
        var view = new New(form, app.model(user).server().map(LlmEndpoint::model), deleted);
        app.show(context, "exercises/systemdesign/paste", "Paste a design question", Section.PRACTICE, view);
    }

    private void add(UserContext user, Context context) {
        Form form = DesignBriefForm.sent(context);
        Optional<String> same = stored(user).current().stream()
                .filter(entry -> entry.body().brief().question().equals(form.value("text")))
                .map(JournalEntry::id)
                .filter(PastedDesigns::isId)
                .findFirst();
        if (same.isEmpty() && stored(user).current().size() >= PastedDesign.COUNT_MAX) {
            form.complain(
                    "text",
                    "You can have up to " + PastedDesign.COUNT_MAX + " pasted design questions. Delete one first.");
        }
        if (form.hasComplaints()) {
            show(user, context.status(HttpStatus.UNPROCESSABLE_CONTENT), form);
            return;
        }
        String id = same.orElseGet(() -> Question.PASTED + "-" + app.newId().text());
        if (same.isEmpty()) {
            stored(user).put(id, new PastedDesign(DesignBriefForm.brief(form), ""), app.now());
            stored(user).find(id).ifPresent(proposals(user)::start);
        }
        user.drafts().closeForm(context);
        redirectTo(context, id);
    }

    private void open(UserContext user, Context context) {
        JournalEntry<PastedDesign> entry = entry(user, context);
        edit(context, entry, DesignBriefForm.of(entry.body().brief()));
    }

    private void edit(Context context, JournalEntry<PastedDesign> entry, Form form) {
        var view = new Edit(entry.id(), form, FormParams.seen(Optional.of(entry.at())));
        app.show(context, "exercises/systemdesign/pasted-edit", "Edit your question", Section.PRACTICE, view);
    }

    private void update(UserContext user, Context context) {
        JournalEntry<PastedDesign> entry = entry(user, context);
        Form form = DesignBriefForm.sent(context);
        if (!form.hasComplaints()
                && FormParams.isOutdated(context, entry.at())
                && !DesignBriefForm.brief(form).equals(entry.body().brief())) {
            form.complain(
                    "text",
                    "The question or its facts changed while you were editing. Save again to keep your version.");
        }
        if (form.hasComplaints()) {
            edit(context.status(HttpStatus.UNPROCESSABLE_CONTENT), entry, form);
            return;
        }
        DesignBrief brief = DesignBriefForm.brief(form);
        String proposedBy = brief.equals(entry.body().brief()) ? entry.body().proposedBy() : "";
        stored(user).put(entry.id(), new PastedDesign(brief, proposedBy), app.now());
        user.drafts().closeForm(context);
        redirectTo(context, entry.id());
    }

    private void delete(UserContext user, Context context) {
        String id = entry(user, context).id();
        stored(user).remove(id, app.now());
        context.redirect(FormParams.address(PATH, Map.of("deleted", id)), HttpStatus.SEE_OTHER);
    }

    /// Leads to the question's page afterward.
    private Handler action(BiConsumer<UserContext, JournalEntry<PastedDesign>> action) {
        return app.withUser((user, context) -> {
            JournalEntry<PastedDesign> entry = entry(user, context);
            action.accept(user, entry);
            redirectTo(context, entry.id());
        });
    }

    private static void redirectTo(Context context, String id) {
        context.redirect(ExerciseRegistry.address(PastedDesigns.exercise(id)), HttpStatus.SEE_OTHER);
    }

    private FactProposals proposals(UserContext user) {
        return new FactProposals(app, requests, user);
    }

    private static JournalEntry<PastedDesign> entry(UserContext user, Context context) {
        return new PastedDesigns(user.journal())
                .find(context.pathParam("id"))
                .orElseThrow(() -> Refusals.notFound("No such question", "This question doesn't exist."));
    }

    private static JournalEntries<PastedDesign> stored(UserContext user) {
        return new PastedDesigns(user.journal()).entries();
    }
}
