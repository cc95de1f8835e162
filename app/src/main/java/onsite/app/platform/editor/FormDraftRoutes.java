package onsite.app.platform.editor;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.submissions.DraftRequestHandler;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.PageDraft;
import onsite.app.platform.web.Routes;

/// Routes that save and load the draft of any form, and the simulator's drawing. Only the page knows what the text
/// means.
public record FormDraftRoutes(AppContext app) implements Routes {
    private static final String PATH = PageDraft.FORMS + "{name}";

    @Override
    public void addTo(RoutesConfig routes) {
        routes.put(PATH, app.withUser(FormDraftRoutes::put));
        routes.get(PATH, app.withUser((user, context) -> user.drafts().get(context, readable(user, context))));
        routes.get(
                PATH + "/earlier",
                app.withUser((user, context) -> user.drafts().earlier(context, readable(user, context))));
    }

    /// A hidden note is saved too, so that a tab from before the round loses nothing.
    private static void put(UserContext user, Context context) {
        user.drafts().put(context, key(context), DraftRequestHandler.body(context));
    }

    private static DraftKey.OfText readable(UserContext user, Context context) {
        user.notebook().requireVisibleDraft(context.pathParam("name"));
        return key(context);
    }

    private static DraftKey.OfText key(Context context) {
        String name = context.pathParam("name");
        if (!DraftKey.OfText.isFormName(name)) {
            throw Refusals.notFound("No such form", "No form has this name.");
        }
        return DraftKey.OfText.form(name);
    }
}
