package onsite.app.exercises.labs;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.JsonResponses;
import onsite.app.platform.web.RequestBody;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;

/// Replays the failing scenario of a lab submission, with the same code or with a fix.
record ReplayRoutes(AppContext app) implements Routes {
    @Override
    public void addTo(RoutesConfig routes) {
        routes.post(
                ExerciseRegistry.path(ExerciseRegistry.LAB) + "/{slug}/submissions/{id}/replay",
                app.withUser(this::replay));
        routes.post("/api/v1/submissions/{id}/replays", app.withUser(this::tryFix));
    }

    private void replay(UserContext user, Context context) {
        StoredSubmission stored = user.lookup().submission(context);
        ExerciseId lab = user.exercises()
                .named(ExerciseRegistry.LAB, context.pathParam("slug"))
                .id();
        if (!ExerciseStage.whole(stored.submission().exercise()).equals(lab)) {
            throw Refusals.notFound("No such submission", "This lab has no submission at this address.");
        }
        SubmissionId id = app.submissions().submit(user.person(), stored.submission(), story(stored));
        context.redirect(ExerciseRegistry.address(lab) + "/submissions/" + id, HttpStatus.SEE_OTHER);
    }

    private void tryFix(UserContext user, Context context) {
        StoredSubmission stored = user.lookup().submission(context);
        Submission fix = user.lookup().submission(RequestBody.json(context));
        ExerciseId exercise = stored.submission().exercise();
        TestScope story = story(stored);
        if (!fix.exercise().equals(exercise)) {
            throw Refusals.invalid(
                    "Another exercise",
                    "That story is from another exercise or stage: "
                            + user.exercises().name(exercise)
                            + ".");
        }
        SubmissionId id = app.submissions().submit(user.person(), fix, story);
        String address = "/api/v1/submissions/" + id;
        JsonResponses.send(
                context.status(HttpStatus.ACCEPTED).header("Location", address),
                JsonResponses.object().put("id", id.text()).put("events", address + "/events"));
    }

    private static TestScope story(StoredSubmission stored) {
        return stored.judgement()
                .flatMap(LabReport::story)
                .orElseThrow(
                        () -> Refusals.conflict("No story", "Submission " + stored.id() + " has no story to replay."));
    }
}
