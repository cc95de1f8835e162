package onsite.app.interview.tutor;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.context.PracticeCode;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.TutorLink;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;
import onsite.app.platform.web.TrashLink;
import onsite.rubrics.TutorTurn;

/// The tutor's panel, and the route that's private to `onsite mcp`. Both take the question as `text`. With a model's
/// reply as `turn`, they check that reply instead of asking for one.
public record TutorRoutes(AppContext app, List<Feature> features, TutorJudge judge) implements Routes {
    public static final String FOR_APPS = "/api/v1/tutor/";

    private static final int QUESTION_MAX = 20_000;
    private static final int REPLY_MAX = 50_000;

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(
                TutorLink.PATH + "{topic}",
                app.withUser((user, request) -> show(user, request, topic(user, request), Optional.empty())));
        routes.post(TutorLink.PATH + "{topic}", app.withUser(this::ask));
        routes.post(FOR_APPS + "{topic}", app.withUser(this::askFromApp), RouteAccess.OWN_COMPUTER);
    }

    private TutorTopic topic(UserContext user, Context request) {
        return TutorTopic.of(app, features, user, request);
    }

    private void ask(UserContext user, Context request) {
        TutorTopic topic = topic(user, request);
        String question = FormParams.text(request, "text", QUESTION_MAX);
        String pasted = FormParams.optionalText(request, "turn", REPLY_MAX);
        var conversation = new TutorConversation(app, features, judge, user, topic, question);
        show(
                user,
                request,
                topic,
                pasted.isBlank() ? askModel(user, conversation, question) : takePasted(conversation, question, pasted));
    }

    /// Without a usable reply, the candidate can still take the question to a chat.
    private Optional<TutorView.Pending> askModel(UserContext user, TutorConversation conversation, String question) {
        String trouble = "";
        Optional<LanguageModelClient> model = app.model(user).client("tutor");
        if (model.isPresent()) {
            try {
                conversation.ask(model.get());
                return Optional.empty();
            } catch (LanguageModelClient.Unavailable e) {
                trouble = e.sentence();
            } catch (RefutedClaimException e) {
                trouble = dropped(e);
            }
        }
        return Optional.of(new TutorView.Pending(
                question, conversation.clarification(), trouble, conversation.request(false), false));
    }

    private static Optional<TutorView.Pending> takePasted(
            TutorConversation conversation, String question, String pasted) {
        if (TutorTurn.parse(pasted).filter(turn -> !turn.words().equals("…")).isEmpty()) {
            throw Refusals.invalid(
                    "Not a reply", "That isn't the chat's JSON reply. Copy all of it, from the first { to the last }.");
        }
        try {
            conversation.take(pasted, "your chat", false);
            return Optional.empty();
        } catch (RefutedClaimException e) {
            return Optional.of(new TutorView.Pending(question, "", dropped(e), TutorConversation.correction(e), true));
        }
    }

    private static String dropped(RefutedClaimException refuted) {
        return refuted.sentence() + " Onsite dropped it, and it doesn't count as a hint.";
    }

    private void show(UserContext user, Context request, TutorTopic topic, Optional<TutorView.Pending> pending) {
        String address = TutorLink.PATH
                + topic.id().shortText()
                + Optional.ofNullable(request.queryString())
                        .map(query -> "?" + query)
                        .orElse("");
        var view = new TutorView(
                topic.name(),
                address,
                TrashLink.delete(Erasable.Type.CONVERSATION, topic.id().text()),
                !topic.work().equals(PracticeCode.NONE),
                topic.isFree(),
                app.model(user).server(),
                new HintLog(user.journal())
                        .conversation(topic.id()).stream()
                                .map(JournalEntry::body)
                                .toList(),
                pending);
        app.show(request, "interview/tutor/panel", "Tutor: " + topic.name(), PageLayout.Section.NONE, view);
    }

    private void askFromApp(UserContext user, Context request) {
        var conversation = new TutorConversation(
                app, features, judge, user, topic(user, request), FormParams.text(request, "text", QUESTION_MAX));
        String turn = FormParams.optionalText(request, "turn", REPLY_MAX);
        try {
            String text = turn.isBlank()
                    ? conversation.request(false)
                    : TutorLine.plain(conversation.take(turn, "your assistant", false));
            request.contentType("text/plain; charset=utf-8").result(text);
        } catch (RefutedClaimException e) {
            throw Refusals.invalid("Not shown", TutorConversation.correction(e));
        }
    }
}
