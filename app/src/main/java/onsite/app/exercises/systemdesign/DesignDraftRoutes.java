package onsite.app.exercises.systemdesign;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import java.util.Map;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.drawing.DiagramFormEdits;
import onsite.app.platform.lifecycle.Session;
import onsite.app.platform.lifecycle.SessionRunner;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.submissions.DraftRequestHandler;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.RequestBody;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;

/// Routes that save and load [DesignDrafts], and that apply the whiteboard's edits.
record DesignDraftRoutes(AppContext app, SessionRunner<DesignEvent, DesignSession> runner) {
    void addTo(RoutesConfig routes) {
        String path = runner.path("/drafts/{field}");
        routes.put(path, this::put);
        routes.get(path, app.withUser((user, context) -> user.drafts().get(context, key(context))));
        routes.get(
                path + "/earlier", app.withUser((user, context) -> user.drafts().earlier(context, key(context))));
        routes.post(runner.path("/board"), this::draw);
    }

    private DraftKey.OfText key(Context context) {
        return key(context, new DesignDrafts(runner.load(context)));
    }

    private static DraftKey.OfText key(Context context, DesignDrafts drafts) {
        String field = context.pathParam("field");
        if (!drafts.has(field)) {
            throw Refusals.notFound("No such field", "This interview has no such field.");
        }
        return drafts.key(field);
    }

    private void put(Context context) {
        var drafts = new DesignDrafts(unfinished(context));
        DraftKey.OfText key = key(context, drafts);
        ObjectNode body = DraftRequestHandler.body(context);
        DiagramFormEdits.checkLength(RequestBody.text(body, "source"));
        DraftRequestHandler requests = app.user(context).drafts();
        drafts.save(context.pathParam("field"), () -> requests.put(context, key, body));
    }

    /// Shows the field `text` after an edit, and stores nothing. So an edit that's sent twice applies once.
    private void draw(Context context) {
        Session<DesignEvent, DesignSession> session = unfinished(context);
        String text = DiagramFormEdits.change(context, DiagramFormEdits.text(context, "text"), true)
                .text();
        var board = DiagramEditorView.of(session.after(List.of(new DesignEvent.Draw(text))), "");
        app.templates()
                .render(context, "exercises/systemdesign/drawn", Map.of("board", board, "address", session.address()));
    }

    private Session<DesignEvent, DesignSession> unfinished(Context context) {
        Session<DesignEvent, DesignSession> session = runner.load(context);
        if (session.state().isOver()) {
            throw Refusals.conflict("The interview is over", "You can't change an interview after it's over.");
        }
        return session;
    }
}
