package onsite.app.exercises.coding;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.report.ExamplePictures;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.JsonResponses;
import onsite.app.platform.web.RequestBody;
import onsite.app.platform.web.Routes;
import onsite.catalog.InputNotation;
import onsite.exercise.JudgingListener;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.judge.SubmissionRecorder;
import onsite.runner.language.LanguageRegistry;
import onsite.runner.sandbox.HostFailure;

/// The route that `debugger.js` asks for a recording. It takes the body of a run with one custom input, and stores
/// nothing. It adds `input` and `expected` to the recording, and writes both and the `answer` like the API's examples.
/// `shown` has the same three as pages show them, and `pictures` has those of the input.
public record DebuggerRoutes(AppContext app, SharedProgramRunner shared) implements Routes {
    @Override
    public void addTo(RoutesConfig routes) {
        routes.post("/api/v1/recordings", app.withUser(this::record));
    }

    private void record(UserContext user, Context context) throws InterruptedException {
        ObjectNode body = RequestBody.json(context);
        Submission draft = user.lookup().submission(body);
        Problem problem = user.problems()
                .find(draft.exercise())
                .orElseThrow(() -> Refusals.invalid("No debugger", "Only coding problems have a debugger."));
        if (user.lock().round(draft.exercise()).isPresent()) {
            throw Refusals.conflict("No debugger", "The debugger is off until you end the mock round.");
        }
        if (!shared.mayRun()) {
            throw SharedProgramRunner.refusal();
        }
        if (!LanguageRegistry.of(draft.language()).hasRecorder() || !shared.canRun(draft.language())) {
            throw Refusals.invalid("No debugger", "Onsite can't step through code in this language here.");
        }
        var inputs = app.inputCheck().inputs(problem, RequestBody.text(body, "inputs"), 1);
        try {
            JsonResponses.send(
                    context, app.sideTasks().run(user.person(), () -> record(problem, draft, inputs.getFirst())));
        } catch (ExecutionException e) {
            throw Refusals.unavailable("Not recorded", HostFailure.explain(e, draft));
        }
    }

    private ObjectNode record(Problem problem, Submission draft, String input) throws Exception {
        ObjectNode json = new SubmissionRecorder(shared.runner()).record(problem, draft, input, JudgingListener.NONE);
        Optional<String> answer = json.optional("answer").map(JsonNode::asText);
        String expected = shared.judge().expected(problem, input);
        describe(json, problem.signature().asTested(), input, expected, answer);
        describe(json.putObject("shown"), problem.signature(), input, expected, answer);
        return json.put("pictures", ExamplePictures.ofInput(problem, input));
    }

    private static void describe(
            ObjectNode json, Signature signature, String input, String expected, Optional<String> answer) {
        json.put("input", InputNotation.showInput(signature, input));
        json.put("expected", InputNotation.showAnswer(signature, input, expected));
        answer.ifPresent(it -> json.put("answer", InputNotation.showAnswer(signature, input, it)));
    }
}
