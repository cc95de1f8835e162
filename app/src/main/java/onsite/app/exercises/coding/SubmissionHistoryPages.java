package onsite.app.exercises.coding;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.editor.SubmissionView;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Page;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.report.SubmissionHistoryView;
import onsite.app.platform.report.SubmissionResultView;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseId;

/// Routes for the submission history, and for a single submission.
public record SubmissionHistoryPages(AppContext app) implements Routes {
    private static final int PAGE = 50;

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/submissions", app.withUser(this::all));
        routes.get("/problems/{slug}/submissions", app.withUser(this::ofProblem));
        routes.get("/submissions/{id}", app.withUser(this::one));
        routes.get("/submissions/{id}/result", app.withUser(this::result));
        routes.post("/submissions/{id}/judge", app.withUser(this::judge));
        routes.post("/submissions/{id}/rating", app.withUser(this::correct));
    }

    private void judge(UserContext user, Context context) {
        StoredSubmission stored = user.lookup().submissionEvenIfHidden(context);
        app.submissions().judge(stored);
        context.redirect("/submissions/" + stored.id().text(), HttpStatus.SEE_OTHER);
    }

    private void correct(UserContext user, Context context) {
        StoredSubmission stored = user.lookup().submissionEvenIfHidden(context);
        new PracticeEntryLog(user.journal()).correct(stored.id(), FormParams.rating(context), app.now());
        context.redirect("/submissions/" + stored.id().text(), HttpStatus.SEE_OTHER);
    }

    private void all(UserContext user, Context context) {
        list(user, context, FormParams.query(context, "for").map(user.lookup()::exercise));
    }

    private void ofProblem(UserContext user, Context context) {
        list(user, context, Optional.of(user.lookup().problem(context).id()));
    }

    private void list(UserContext user, Context context, Optional<ExerciseId> exercise) {
        Optional<SubmissionId> before = FormParams.query(context, "before").flatMap(SubmissionId::of);
        List<StoredSubmission> found = user.journal().history().newest(exercise, before, PAGE + 1);
        List<SubmissionHistoryView.Row> rows = found.stream()
                .limit(PAGE)
                .map(stored -> SubmissionHistoryView.Row.of(
                        stored, named(user, stored.submission().exercise()), user.results(), user.problems()))
                .toList();
        String address = exercise.map(SubmissionHistoryView::address).orElse("/submissions");
        Optional<String> older = found.size() > PAGE
                ? Optional.of(address
                        + (address.contains("?") ? "&" : "?")
                        + "before="
                        + rows.getLast().id())
                : Optional.empty();
        var view = new SubmissionHistoryView(
                exercise.map(each -> named(user, each)), rows, Page.Links.forward(before.map(_ -> address), older));
        String title =
                view.exercise().map(each -> "Submissions for " + each.name()).orElse("Submissions");
        app.show(context, "exercises/coding/submissions", title, Section.PROGRESS, view);
    }

    private void one(UserContext user, Context context) {
        StoredSubmission stored = user.lookup().submission(context);
        if (!redirected(user, context, stored)) {
            Map<String, Object> result = Map.of("result", view(user, stored));
            String editor = ExerciseRegistry.address(stored.submission().exercise());
            SubmissionView.show(
                    app, context, stored, editor, new Html(app.templates().text("platform/report/result", result)));
        }
    }

    /// Renders only the result fragment, for pages that are already open.
    private void result(UserContext user, Context context) {
        StoredSubmission stored = user.lookup().submission(context);
        if (!redirected(user, context, stored)) {
            String comesBack = user.comesBack(stored.submission().exercise());
            var view = user.results().view(stored, user.problems().of(stored), comesBack);
            app.templates().render(context, "platform/report/result", Map.of("result", view));
        }
    }

    private SubmissionResultView view(UserContext user, StoredSubmission stored) {
        return user.results().view(stored, user.problems().of(stored));
    }

    /// Redirects to the exercise type's own submission page, if it has one.
    private static boolean redirected(UserContext user, Context context, StoredSubmission stored) {
        ExerciseId whole = ExerciseStage.whole(stored.submission().exercise());
        ExerciseRegistry exercises = user.exercises();
        boolean own = exercises
                        .exercisesOfType(whole.kind())
                        .filter(ExercisesOfType::showsSubmissions)
                        .isPresent()
                && exercises.find(whole).isPresent();
        if (own) {
            context.redirect(ExerciseRegistry.address(whole) + "/submissions/" + stored.id(), HttpStatus.SEE_OTHER);
        }
        return own;
    }

    private static SubmissionHistoryView.Named named(UserContext user, ExerciseId id) {
        return new SubmissionHistoryView.Named(
                ExerciseRegistry.address(id), user.exercises().name(id));
    }
}
