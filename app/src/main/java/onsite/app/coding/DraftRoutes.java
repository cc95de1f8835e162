package onsite.app.coding;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.store.Editor;
import onsite.app.submissions.DraftExchange;
import onsite.app.submissions.Lookup;
import onsite.app.web.Body;
import onsite.app.web.Routes;
import onsite.exercise.ExerciseId;

/// The API routes that save and load editor drafts.
public final class DraftRoutes implements Routes {
    private static final String PATH = "/api/v1/drafts/{slug}/{language}";

    private final House house;

    public DraftRoutes(House house) {
        this.house = house;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.put(PATH, this::put);
        routes.get(PATH, this::get);
        routes.get(PATH + "/earlier", this::earlier);
    }

    private void put(Context context) {
        Visit visit = house.visit(context);
        Editor editor = editor(visit, context);
        ObjectNode body = DraftExchange.body(context);
        visit.drafts().put(context, editor, body);
        ExerciseId exercise = exercise(visit, context);
        if (exercise.is(ExerciseId.PROBLEM)) {
            house.submissions().prepare(visit.person(), exercise.slug(), editor.language(), Body.text(body, "source"));
        }
    }

    private void get(Context context) {
        Visit visit = house.visit(context);
        visit.drafts().get(context, editor(visit, context));
    }

    private void earlier(Context context) {
        Visit visit = house.visit(context);
        visit.drafts().earlier(context, editor(visit, context), exercise(visit, context));
    }

    private static ExerciseId exercise(Visit visit, Context context) {
        return visit.lookup().exercise(context.pathParam("slug"));
    }

    private static Editor editor(Visit visit, Context context) {
        return Editor.at(exercise(visit, context).shortText(), Lookup.language(context.pathParam("language")));
    }
}
