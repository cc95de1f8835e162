package onsite.app.exercises.coding;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.problemlists.SubmissionProgress;
import onsite.app.platform.web.JsonResponses;
import onsite.app.platform.web.Routes;
import onsite.exercise.Problem;

/// The API routes that list problems and return one problem.
public record CatalogRoutes(AppContext app) implements Routes {

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/api/v1/problems", app.withUser(this::list));
        routes.get("/api/v1/problems/{slug}", app.withUser(this::get));
    }

    private void list(UserContext user, Context context) {
        String topic = context.queryParam("topic");
        String difficulty = context.queryParam("difficulty");
        String state = context.queryParam("state");
        SubmissionProgress progress = user.progress();
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        for (Problem problem : app.catalog().problems().values()) {
            String reached = state(progress, problem);
            if ((topic == null || problem.topics().contains(topic))
                    && (difficulty == null || problem.difficulty().id().equals(difficulty))
                    && (state == null || reached.equals(state))) {
                list.add(ProblemJson.summary(problem).put("state", reached));
            }
        }
        JsonResponses.send(context, list);
    }

    private void get(UserContext user, Context context) {
        Problem problem = user.lookup().problem(context);
        String reached = state(user.progress(), problem);
        JsonResponses.send(context, ProblemJson.whole(problem).put("state", reached));
    }

    private static String state(SubmissionProgress progress, Problem problem) {
        return switch (progress.state(problem.slug())) {
            case NEW -> "untouched";
            case TRIED -> "attempted";
            case SOLVED -> "solved";
        };
    }
}
