package onsite.app.exercises.coding;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.submissions.DraftRequestHandler;
import onsite.app.platform.submissions.EarlierWorkLock;
import onsite.app.platform.submissions.RequestParameterResolver;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.RequestBody;
import onsite.app.platform.web.Routes;
import onsite.catalog.text.ErrorText;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;

/// The API routes that save and load editor drafts. With `?round=`, they use the draft of that mock round.
public record DraftRoutes(AppContext app) implements Routes {
    private static final String PATH = "/api/v1/drafts/{slug}/{language}";

    @Override
    public void addTo(RoutesConfig routes) {
        routes.put(PATH, app.withUser(this::put));
        routes.get(PATH, app.withUser(this::get));
        routes.get(PATH + "/earlier", app.withUser(this::earlier));
    }

    private void put(UserContext user, Context context) {
        DraftKey.OfCode editor = editor(user, context);
        ObjectNode body = DraftRequestHandler.body(context);
        ExerciseId exercise = exercise(user, context);
        user.drafts().put(context, editor, exercise, body);
        if (exercise.is(ExerciseId.PROBLEM)) {
            app.submissions()
                    .prepare(user.person(), exercise.slug(), editor.language(), RequestBody.text(body, "source"));
        }
    }

    private void get(UserContext user, Context context) {
        user.drafts().get(context, editor(user, context), exercise(user, context));
    }

    private void earlier(UserContext user, Context context) {
        user.drafts().earlier(context, editor(user, context), exercise(user, context));
    }

    private static ExerciseId exercise(UserContext user, Context context) {
        return user.lookup().exercise(context.pathParam("slug"));
    }

    private static DraftKey.OfCode editor(UserContext user, Context context) {
        ExerciseId exercise = exercise(user, context);
        Language language = RequestParameterResolver.language(exercise, context.pathParam("language"));
        String id = context.queryParam("round");
        if (id == null) {
            return DraftKey.at(exercise.shortText(), language);
        }
        return user.lock().everyRound(exercise).stream()
                .filter(round -> round.id().text().equals(id))
                .map(round -> EarlierWorkLock.draft(round, exercise, language))
                .findFirst()
                .orElseThrow(() -> Refusals.notFound(
                        "No such round", "There is no round " + ErrorText.quoted(id) + " with this exercise."));
    }
}
