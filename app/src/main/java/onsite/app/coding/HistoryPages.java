package onsite.app.coding;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.editor.SubmissionView;
import onsite.app.practice.Exercises;
import onsite.app.practice.NextStep;
import onsite.app.practice.Shelf;
import onsite.app.practice.Stage;
import onsite.app.store.StoredSubmission;
import onsite.app.store.SubmissionId;
import onsite.app.submissions.HistoryView;
import onsite.app.web.Chrome;
import onsite.app.web.Forms;
import onsite.app.web.Html;
import onsite.app.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;

/// Routes for the submission history, and for a single submission.
public final class HistoryPages implements Routes {
    private static final int PAGE = 50;

    private final House house;

    public HistoryPages(House house) {
        this.house = house;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/submissions", this::all);
        routes.get("/problems/{slug}/submissions", this::ofProblem);
        routes.get("/submissions/{id}", this::one);
        routes.get("/submissions/{id}/result", this::result);
        routes.post("/submissions/{id}/judge", this::judge);
        routes.post("/submissions/{id}/rating", this::correct);
    }

    private void judge(Context context) {
        Visit visit = house.visit(context);
        StoredSubmission stored = visit.lookup().submission(context);
        house.submissions().judge(stored);
        context.redirect("/submissions/" + stored.id().text(), HttpStatus.SEE_OTHER);
    }

    private void correct(Context context) {
        Visit visit = house.visit(context);
        StoredSubmission stored = visit.lookup().submission(context);
        visit.journal().done().correct(stored.id(), Forms.rating(context), house.now());
        context.redirect("/submissions/" + stored.id().text(), HttpStatus.SEE_OTHER);
    }

    private void all(Context context) {
        Visit visit = house.visit(context);
        list(visit, context, Optional.ofNullable(context.queryParam("for")).map(visit.lookup()::exercise));
    }

    private void ofProblem(Context context) {
        Visit visit = house.visit(context);
        list(visit, context, Optional.of(visit.lookup().problem(context).id()));
    }

    private void list(Visit visit, Context context, Optional<ExerciseId> exercise) {
        Optional<SubmissionId> before =
                Optional.ofNullable(context.queryParam("before")).flatMap(SubmissionId::of);
        List<StoredSubmission> found = visit.journal().history().newest(exercise, before, PAGE + 1);
        List<HistoryView.Row> rows = found.stream()
                .limit(PAGE)
                .map(stored -> HistoryView.Row.of(
                        stored, named(visit, stored.submission().exercise()), visit.results()))
                .toList();
        String address = exercise.map(HistoryView::address).orElse("/submissions");
        Optional<String> older = found.size() > PAGE
                ? Optional.of(address
                        + (address.contains("?") ? "&" : "?")
                        + "before="
                        + rows.getLast().id())
                : Optional.empty();
        Optional<NextStep> next = exercise.isPresent()
                ? Optional.empty()
                : rows.isEmpty()
                        ? visit.next().among(List.of(ExerciseId.PROBLEM))
                        : visit.next().now();
        var view = new HistoryView(exercise.map(each -> named(visit, each)), rows, older, next);
        String title =
                view.exercise().map(each -> "Submissions for " + each.name()).orElse("Submissions");
        house.show(context, "coding/submissions", title, Chrome.Section.PROGRESS, view);
    }

    private void one(Context context) {
        Visit visit = house.visit(context);
        StoredSubmission stored = visit.lookup().submission(context);
        if (!redirected(visit, context, stored)) {
            Optional<Problem> problem =
                    house.catalog().problem(stored.submission().exercise());
            Map<String, Object> result = Map.of("result", visit.results().view(stored, problem), "everyTest", true);
            SubmissionView.show(
                    house,
                    context,
                    stored,
                    Exercises.address(stored.submission().exercise()),
                    new Html(house.templates().text("submissions/result", result)));
        }
    }

    /// Renders only the result fragment, for pages that are already open.
    private void result(Context context) {
        Visit visit = house.visit(context);
        StoredSubmission stored = visit.lookup().submission(context);
        if (!redirected(visit, context, stored)) {
            Optional<Problem> problem =
                    house.catalog().problem(stored.submission().exercise());
            house.templates()
                    .render(
                            context,
                            "submissions/result",
                            Map.of("result", visit.results().view(stored, problem)));
        }
    }

    /// Redirects to the exercise type's own submission page, if it has one.
    private static boolean redirected(Visit visit, Context context, StoredSubmission stored) {
        ExerciseId whole = Stage.whole(stored.submission().exercise());
        Exercises exercises = visit.practice().exercises();
        boolean own =
                exercises.shelf(whole.kind()).filter(Shelf::showsSubmissions).isPresent()
                        && exercises.find(whole).isPresent();
        if (own) {
            context.redirect(Exercises.address(whole) + "/submissions/" + stored.id(), HttpStatus.SEE_OTHER);
        }
        return own;
    }

    private static HistoryView.Named named(Visit visit, ExerciseId id) {
        return new HistoryView.Named(
                Exercises.address(id), visit.practice().exercises().name(id));
    }
}
