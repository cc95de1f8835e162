package onsite.app.study.lists;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.Notebook;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.NotePanel;
import onsite.app.platform.registry.ExerciseNote;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

/// Routes that star an exercise, and save its note. Pages send these forms in place, and take the new panel from the
/// page that they lead to.
public record NoteRoutes(AppContext app) implements Routes {
    private static final String PATH = Notebook.PATH + "/{kind}/{slug}";

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, app.withUser(this::show));
        routes.post(PATH, app.withUser(this::save));
        routes.post(PATH + "/star", app.withUser(this::star));
    }

    private void show(UserContext user, Context context) {
        ExerciseInfo exercise = exercise(user, context);
        user.notebook().require(exercise.id()).showOn(context);
        app.show(context, "study/lists/note", "Note: " + exercise.name(), Section.PRACTICE, exercise);
    }

    private void save(UserContext user, Context context) {
        ExerciseId id = exercise(user, context).id();
        NotePanel current = user.notebook().require(id);
        String markdown = FormParams.field(context, "markdown").replace("\r\n", "\n");
        if (markdown.length() > ExerciseNote.CHARACTERS_MAX) {
            throw Refusals.invalid("Too long", "A note can have up to 20,000 characters.");
        }
        String seen = context.formParam("seen");
        if (seen != null && !seen.equals(current.version()) && !markdown.contains(current.markdown())) {
            throw Refusals.conflict(
                    "Changed elsewhere", "You changed this note in another tab. Reload the page to choose a version.");
        }
        user.notebook().write(id, markdown, app.now());
        user.drafts().closeForm(context);
        context.redirect(Notebook.address(id), HttpStatus.SEE_OTHER);
    }

    private void star(UserContext user, Context context) {
        ExerciseId id = exercise(user, context).id();
        user.notebook().star(id, !FormParams.field(context, "starred").equals("no"), app.now());
        context.redirect(Notebook.address(id), HttpStatus.SEE_OTHER);
    }

    private static ExerciseInfo exercise(UserContext user, Context context) {
        return user.exercises()
                .all(context.pathParam("kind"))
                .filter(each -> each.id().slug().text().equals(context.pathParam("slug")))
                .findFirst()
                .orElseThrow(() -> Refusals.notFound("No such exercise", "The Practice page lists all exercises."));
    }
}
