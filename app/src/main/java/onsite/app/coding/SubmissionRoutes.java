package onsite.app.coding;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.store.StoredSubmission;
import onsite.app.store.SubmissionId;
import onsite.app.submissions.EventStream;
import onsite.app.submissions.InputCheck;
import onsite.app.submissions.Submissions;
import onsite.app.text.JudgementJson;
import onsite.app.web.Access;
import onsite.app.web.Body;
import onsite.app.web.Json;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Scope;
import onsite.exercise.Submission;

/// The API routes for submitting code, running it on samples or custom input, and streaming the verdict.
public final class SubmissionRoutes implements Routes {
    private static final int INPUTS_MAX = 20;

    private final House house;
    private final Submissions submissions;
    private final InputCheck inputCheck;
    private final Path content;

    public SubmissionRoutes(House house) {
        this.house = house;
        this.submissions = house.submissions();
        this.inputCheck = house.inputCheck();
        this.content = house.content().root();
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post("/api/v1/submissions", this::submit);
        routes.post("/api/v1/runs", this::run);
        routes.post("/api/v1/judgements", this::judge, Access.OWN_COMPUTER);
        routes.get("/api/v1/submissions/{id}", this::get);
        routes.get("/api/v1/submissions/{id}/events", this::follow);
    }

    private void submit(Context context) {
        Visit visit = house.visit(context);
        Submission submission = visit.lookup().submission(Body.json(context));
        handIn(visit, context, submission, new Scope.All());
    }

    /// Streams the events and stores nothing. `version` is the problem's, because its files may
    /// have changed since this server read them. For other exercises, it's the content folder.
    private void judge(Context context) throws InterruptedException {
        Visit visit = house.visit(context);
        ObjectNode body = Body.json(context);
        Submission submission = visit.lookup().submission(body);
        String version = submission.exercise().is(ExerciseId.PROBLEM)
                ? visit.lookup().problem(submission.exercise().slug().text()).version()
                : content.toString();
        if (!version.equals(Body.text(body, "version"))) {
            throw new Refusal(409, "Problem changed", "The problem has changed since Onsite started. Restart Onsite.");
        }
        SubmissionId id = submissions.nextId();
        new EventStream(context, id).follow(listener -> Optional.of(submissions.judge(id, submission, listener)));
    }

    /// Runs the samples, or the custom `inputs` if there are any.
    private void run(Context context) {
        Visit visit = house.visit(context);
        ObjectNode body = Body.json(context);
        Submission submission = visit.lookup().submission(body);
        Scope scope = body.hasNonNull("inputs")
                ? new Scope.Custom(inputs(visit, submission.exercise(), Body.text(body, "inputs")))
                : new Scope.Samples();
        handIn(visit, context, submission, scope);
    }

    
    private List<String> inputs(Visit visit, ExerciseId exercise, String text) {
        return submissions.grader(exercise).takesStandardInput()
                ? List.of(text)
                : inputCheck.inputs(visit.lookup().problem(exercise.slug().text()), text, INPUTS_MAX);
    }

    private void handIn(Visit visit, Context context, Submission submission, Scope scope) {
        SubmissionId id = submissions.submit(visit.person(), submission, scope);
        String address = "/api/v1/submissions/" + id;
        context.header("Location", address);
        if ("false".equals(context.queryParam("wait"))) {
            ObjectNode json = Json.object().put("id", id.text()).put("events", address + "/events");
            Json.answer(context.status(202), json);
            return;
        }
        Judgement judgement = submissions
                .await(id)
                .orElseThrow(() -> new Refusal(
                        503,
                        "Postponed",
                        "Submission "
                                + id
                                + " is saved, but Onsite can't finish judging it"
                                + " now. It will get its verdict later."));
        Json.answer(context, JudgementJson.of(id.text(), judgement));
    }

    private void follow(Context context) throws InterruptedException {
        Visit visit = house.visit(context);
        SubmissionId id = visit.lookup().submission(context).id();
        new EventStream(context, id).follow(submissions);
    }

    private void get(Context context) {
        Visit visit = house.visit(context);
        StoredSubmission stored = visit.lookup().submission(context);
        Submission submission = stored.submission();
        ObjectNode json = stored.judged()
                .filter(StoredSubmission.Judged::explained) // a waiting client gets the explanation too
                .map(judged -> JudgementJson.of(stored.id().text(), judged.judgement()))
                .orElseGet(() -> Json.object()
                        .put("id", stored.id().text())
                        .putNull("verdict")
                        .put("language", submission.language().id())
                        .put("problem", submission.exercise().shortText()));
        json.put("at", stored.at().toString());
        submission.statedTime().ifPresent(stated -> json.put("stated", stated.notation()));
        ObjectNode files = json.putObject("files");
        submission.files().forEach(files::put);
        Json.answer(context, json);
    }
}
