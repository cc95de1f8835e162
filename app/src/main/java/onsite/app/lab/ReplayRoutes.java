package onsite.app.lab;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.practice.Exercises;
import onsite.app.practice.Stage;
import onsite.app.store.StoredSubmission;
import onsite.app.store.SubmissionId;
import onsite.app.web.Json;
import onsite.app.web.Body;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.Scope;
import onsite.exercise.Submission;

/// Replays the failing scenario of a lab submission, with the same code or with a fix.
record ReplayRoutes(House house) implements Routes {
    @Override
    public void addTo(RoutesConfig routes) {
        routes.post(Exercises.path(Exercises.LAB) + "/{slug}/submissions/{id}/replay", this::replay);
        routes.post("/api/v1/submissions/{id}/replays", this::tryFix);
    }

    private void replay(Context context) {
        Visit visit = house.visit(context);
        StoredSubmission stored = visit.lookup().submission(context);
        ExerciseId lab = visit.practice()
                .exercises()
                .named(Exercises.LAB, context.pathParam("slug"))
                .id();
        if (!Stage.whole(stored.submission().exercise()).equals(lab)) {
            throw new Refusal(404, "No such submission", "This lab has no submission at this address.");
        }
        SubmissionId id = house.submissions().submit(visit.person(), stored.submission(), story(stored));
        context.redirect(Exercises.address(lab) + "/submissions/" + id, HttpStatus.SEE_OTHER);
    }

    private void tryFix(Context context) {
        Visit visit = house.visit(context);
        StoredSubmission stored = visit.lookup().submission(context);
        Submission fix = visit.lookup().submission(Body.json(context));
        ExerciseId exercise = stored.submission().exercise();
        Scope story = story(stored);
        if (!fix.exercise().equals(exercise)) {
            throw new Refusal(
                    422,
                    "Another exercise",
                    "That story is from another exercise or stage: "
                            + visit.practice().exercises().name(exercise)
                            + ".");
        }
        SubmissionId id = house.submissions().submit(visit.person(), fix, story);
        String address = "/api/v1/submissions/" + id;
        Json.answer(
                context.status(HttpStatus.ACCEPTED).header("Location", address),
                Json.object().put("id", id.text()).put("events", address + "/events"));
    }

    private static Scope story(StoredSubmission stored) {
        return stored.judgement()
                .flatMap(Outcome::story)
                .orElseThrow(
                        () -> new Refusal(409, "No story", "Submission " + stored.id() + " has no story to replay."));
    }
}
