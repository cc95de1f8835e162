package onsite.app.exercises.coding;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.submissions.SubmissionEventStream;
import onsite.app.platform.text.JudgementJson;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.JsonResponses;
import onsite.app.platform.web.RequestBody;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.judge.ProblemGrader;

/// The API routes for submitting code, running it on samples or custom input, and streaming the verdict.
public record SubmissionRoutes(AppContext app) implements Routes {
    private static final int INPUTS_MAX = 20;

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post("/api/v1/submissions", app.withUser(this::submit));
        routes.post("/api/v1/runs", app.withUser(this::run));
        routes.post("/api/v1/judgements", app.withUser(this::judge), RouteAccess.OWN_COMPUTER);
        routes.get("/api/v1/submissions/{id}", app.withUser(this::get));
        routes.get("/api/v1/submissions/{id}/events", app.withUser(this::follow));
    }

    private void submit(UserContext user, Context context) {
        Submission submission = user.lookup().submission(RequestBody.json(context));
        handIn(user, context, submission, new TestScope.All());
    }

    /// Streams the events and stores nothing. The optional `version` is the problem's, because its files may
    /// have changed since this server read them. For other exercises, it's the content folder.
    private void judge(UserContext user, Context context) throws InterruptedException {
        ObjectNode body = RequestBody.json(context);
        Submission submission = user.lookup().submission(body);
        String version = submission.exercise().is(ExerciseId.PROBLEM)
                ? user.lookup().problem(submission.exercise().slug().text()).version()
                : app.content().root().toString();
        if (body.hasNonNull("version") && !version.equals(RequestBody.text(body, "version"))) {
            throw Refusals.conflict("Problem changed", "The problem has changed since Onsite started. Restart Onsite.");
        }
        SubmissionId id = app.submissions().nextId();
        new SubmissionEventStream(context, id)
                .follow(listener -> Optional.of(app.submissions().judge(user.person(), id, submission, listener)));
    }

    /// Runs the samples, or the custom `inputs` if there are any.
    private void run(UserContext user, Context context) {
        ObjectNode body = RequestBody.json(context);
        Submission submission = user.lookup().submission(body);
        TestScope scope = body.hasNonNull("inputs")
                ? new TestScope.Custom(inputs(user, submission.exercise(), RequestBody.text(body, "inputs")))
                : new TestScope.Samples();
        handIn(user, context, submission, scope);
    }

    private List<String> inputs(UserContext user, ExerciseId exercise, String text) {
        Grader grader = app.submissions().grader(user.person(), exercise);
        if (grader.takesStandardInput()) {
            return List.of(text);
        }
        Problem problem = grader instanceof ProblemGrader own
                ? own.problem()
                : user.lookup().problem(exercise.slug().text());
        return app.inputCheck().inputs(problem, text, INPUTS_MAX);
    }

    private void handIn(UserContext user, Context context, Submission submission, TestScope scope) {
        boolean isLocked = user.lock().round(submission.exercise()).stream()
                .flatMap(round -> round.plan().items().stream())
                .anyMatch(item ->
                        (item.traced() || item.assessed()) && item.exercise().equals(submission.exercise()));
        if (isLocked) {
            throw Refusals.conflict(
                    "Can't run code", "You can't run this problem's code here until you end the mock round.");
        }
        SubmissionId id = app.submissions().submit(user.person(), submission, scope);
        String address = "/api/v1/submissions/" + id;
        context.header("Location", address);
        if ("false".equals(context.queryParam("wait"))) {
            ObjectNode json = JsonResponses.object().put("id", id.text()).put("events", address + "/events");
            if (lacksWorker(submission)) {
                json.put("noWorker", true);
            }
            JsonResponses.send(context.status(202), json);
            return;
        }
        Judgement judgement = app.submissions()
                .await(id)
                .orElseThrow(() -> Refusals.unavailable(
                        "Postponed",
                        "Submission " + id + " is saved, but "
                                + (lacksWorker(submission)
                                        ? "no worker is available to judge it. Tell whoever runs this server."
                                        : "Onsite can't finish judging it now.")
                                + " It will get its verdict later."));
        JsonResponses.send(context, JudgementJson.of(id.text(), judgement));
    }

    private boolean lacksWorker(Submission submission) {
        return app.submissions()
                .workers()
                .filter(workers -> !workers.canJudge(submission))
                .isPresent();
    }

    private void follow(UserContext user, Context context) throws InterruptedException {
        StoredSubmission stored = user.lookup().submissionEvenIfHidden(context);
        var stream = user.lock().hidesTests(stored)
                ? new SubmissionEventStream(context, stored.id()).withoutJudgements()
                : new SubmissionEventStream(
                        context, user.lookup().submission(context).id());
        stream.follow(app.submissions());
    }

    private void get(UserContext user, Context context) {
        StoredSubmission stored = user.lookup().submission(context);
        Submission submission = stored.submission();
        ObjectNode json = stored.judged()
                .filter(StoredSubmission.Judged::explained) // a waiting client gets the explanation too
                .map(judged -> JudgementJson.of(stored.id().text(), judged.judgement()))
                .orElseGet(() -> JsonResponses.object()
                        .put("id", stored.id().text())
                        .putNull("verdict")
                        .put("language", submission.language().id())
                        .put("problem", submission.exercise().shortText()));
        json.put("at", stored.at().toString());
        submission.statedTime().ifPresent(stated -> json.put("stated", stated.notation()));
        ObjectNode files = json.putObject("files");
        submission.files().forEach(files::put);
        JsonResponses.send(context, json);
    }
}
