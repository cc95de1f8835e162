package onsite.app.coding;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.practice.Progress;
import onsite.app.web.Json;
import onsite.app.web.Routes;
import onsite.exercise.Problem;

/// The API routes that list problems and return one problem.
public final class CatalogRoutes implements Routes {
    private final House house;

    public CatalogRoutes(House house) {
        this.house = house;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/api/v1/problems", this::list);
        routes.get("/api/v1/problems/{slug}", this::get);
    }

    private void list(Context context) {
        Visit visit = house.visit(context);
        String topic = context.queryParam("topic");
        String difficulty = context.queryParam("difficulty");
        String state = context.queryParam("state");
        Progress progress = Progress.of(visit.journal().history().standings());
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        for (Problem problem : house.catalog().problems().values()) {
            String reached = state(progress, problem);
            if ((topic == null || problem.topics().contains(topic))
                    && (difficulty == null || problem.difficulty().id().equals(difficulty))
                    && (state == null || reached.equals(state))) {
                list.add(ProblemJson.summary(problem).put("state", reached));
            }
        }
        Json.answer(context, list);
    }

    private void get(Context context) {
        Visit visit = house.visit(context);
        Problem problem = visit.lookup().problem(context);
        String reached = state(Progress.of(visit.journal().history().standings()), problem);
        Json.answer(context, ProblemJson.whole(problem).put("state", reached));
    }

    private static String state(Progress progress, Problem problem) {
        return switch (progress.with(problem.slug()).state()) {
            case NEW -> "untouched";
            case TRIED -> "attempted";
            case SOLVED -> "solved";
        };
    }
}
