package onsite.app.platform.editor;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.submissions.DraftChecker;
import onsite.app.platform.web.JsonResponses;
import onsite.app.platform.web.RequestBody;
import onsite.app.platform.web.Routes;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Submission;

/// The route that `checks.js` asks for compile errors. It takes the body of a run, and returns `{"errors":[…]}`,
/// `{"busy":true}`, or `{}` if the code wasn't checked, as during a mock round with this exercise.
public record DraftCheckRoutes(AppContext app, DraftChecker checker) implements Routes {
    @Override
    public void addTo(RoutesConfig routes) {
        routes.post("/api/v1/checks", app.withUser(this::check));
    }

    private void check(UserContext user, Context context) throws InterruptedException {
        Submission draft = user.lookup().submission(RequestBody.json(context));
        ObjectNode json = JsonResponses.object();
        try {
            if (user.lock().round(draft.exercise()).isEmpty()) {
                checker.errors(user.person(), draft).ifPresent(messages -> add(json.putArray("errors"), messages));
            }
        } catch (RejectedExecutionException _) {
            json.put("busy", true);
        }
        JsonResponses.send(context, json);
    }

    private static void add(ArrayNode errors, List<CompilerMessage> messages) {
        messages.stream()
                .filter(CompilerMessage::error)
                .forEach(each -> errors.addObject()
                        .put("file", each.file())
                        .put("line", each.line())
                        .put("column", each.column())
                        .put("message", each.message()));
    }
}
