package onsite.app.interview.feedback;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpStatus;
import java.util.List;
import onsite.app.platform.answers.FeedbackLink;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.rounds.DebriefStore;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;
import onsite.debrief.CoachLine;
import onsite.debrief.Debrief;
import onsite.debrief.DebriefRequest;
import onsite.debrief.Reader;

/// Routes that get a subject its debrief, and carry the conversation with the coach. A mock round shows both on its own
/// page, and any other subject here.
public record FeedbackPages(ModelFeedback model) implements Routes {

    private static final String PATH = FeedbackLink.address("{kind}/{id}");
    private static final int MESSAGE_MAX = 10_000;
    private static final int LINES_MAX = 200;

    /// The view model of `preview.jte`.
    ///
    /// @param part the id of the element that it replaces
    /// @param action of the form that asks for more
    public record Preview(String part, String action, ModelFeedback.Progress progress) {}

    /// The view model of `reply.jte`: a pasted reply that Onsite can't use.
    public record Refused(Subject subject, String pasted, String error) {}

    private interface Step {
        void take(Context context, UserContext user, Subject subject);
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, on(this::show));
        routes.post(PATH + "/server", thenShow("", this::askServer));
        routes.post(PATH + "/wait", context -> await(context, ModelFeedback.Job.DEBRIEF, "feedback"));
        routes.post(PATH + "/reply", on(this::takeReply));
        routes.get(PATH + "/friend", on(this::showFriend));
        routes.post(PATH + "/friend", thenShow("", this::takeFriend));
        routes.post(PATH + "/coach", thenShow("#coach", this::askCoach));
        routes.post(PATH + "/coach/wait", context -> await(context, ModelFeedback.Job.COACH, "coach-reply"));
        routes.post(
                PATH + "/stop", thenShow("", (_, user, _) -> app().model(user).stopAutomatic()));
    }

    private AppContext app() {
        return model.feedback().app();
    }

    private Handler on(Step step) {
        return context -> {
            UserContext user = app().user(context);
            step.take(
                    context, user, model.feedback().subject(user, context.pathParam("kind"), context.pathParam("id")));
        };
    }

    private Handler thenShow(String anchor, Step step) {
        return on((context, user, subject) -> {
            step.take(context, user, subject);
            context.redirect(page(subject) + anchor, HttpStatus.SEE_OTHER);
        });
    }

    private static String page(Subject subject) {
        return subject.kind().equals(RoundState.SUBJECT) ? subject.address() : FeedbackLink.address(subject.key());
    }

    private void show(Context context, UserContext user, Subject subject) {
        if (subject.kind().equals(RoundState.SUBJECT)) {
            context.redirect(subject.address(), HttpStatus.SEE_OTHER);
        } else {
            app().show(
                            context,
                            "interview/feedback/page",
                            "Feedback",
                            Section.MOCK,
                            FeedbackView.of(model, user, subject));
        }
    }

    /// While the model writes, this returns only its text so far, because the whole page takes much longer.
    private void await(Context context, ModelFeedback.Job job, String part) {
        String key = context.pathParam("kind") + "/" + context.pathParam("id");
        UserContext user = app().user(context);
        ModelFeedback.Progress progress = model.await(user, key, job);
        if (progress.running()) {
            context.html(app().templates()
                    .part("interview/feedback/preview", new Preview(part, context.path(), progress))
                    .text());
        } else {
            context.redirect(
                    page(model.feedback().subject(user, context.pathParam("kind"), context.pathParam("id"))),
                    HttpStatus.SEE_OTHER);
        }
    }

    private static void requireReady(Subject subject) {
        if (!subject.waiting().isEmpty()) {
            throw Refusals.conflict("Not yet", subject.waiting());
        }
    }

    /// The form names the server that its page said the round would go to.
    private LanguageModelClient client(Context context, UserContext user, Subject subject) {
        LanguageModelClient client = app().model(user)
                .client(subject.key())
                .orElseThrow(() -> Refusals.conflict("No language model", "Choose one in Setup first."));
        if (!FormParams.field(context, "host").equals(client.server().recipient())) {
            throw Refusals.conflict(
                    "Another server", "Setup has changed, so nothing was sent. Go back, and reload the page.");
        }
        return client;
    }

    private void askServer(Context context, UserContext user, Subject subject) {
        requireReady(subject);
        LanguageModelClient client = client(context, user, subject);
        if (!FormParams.field(context, "always").isEmpty()) {
            app().model(user).startAutomatic(client.server(), app().now());
        }
        model.startDebrief(user, subject, client);
    }

    private void takeReply(Context context, UserContext user, Subject subject) {
        requireReady(subject);
        String reply = FormParams.text(context, "reply", FeedbackService.REPLY_MAX);
        try {
            model.feedback().takeReply(user, subject, reply, Reader.Delivery.CHAT);
            context.redirect(page(subject), HttpStatus.SEE_OTHER);
        } catch (DebriefRequest.Unusable e) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            app().show(
                            context,
                            "interview/feedback/refused",
                            "Paste the reply",
                            Section.MOCK,
                            new Refused(subject, reply, e.sentence()));
        }
    }

    private void showFriend(Context context, UserContext user, Subject subject) {
        requireReady(subject);
        if (FeedbackService.isOpen(user, subject) && subject.round().retry().isEmpty()) {
            app().show(context, "interview/feedback/friend", "Grade it for a friend", Section.MOCK, subject);
        } else {
            context.redirect(page(subject), HttpStatus.SEE_OTHER);
        }
    }

    private void takeFriend(Context context, UserContext user, Subject subject) {
        requireReady(subject);
        if (subject.round().retry().isPresent()) {
            throw Refusals.conflict("Only practice", "A moment that was tried again gets no grade.");
        }
        if (!FormParams.field(context, "version").equals(subject.round().digest())) {
            throw Refusals.conflict("The answers have changed", "Go back, and reload the page to read the new ones.");
        }
        new FriendGrade(app(), user).take(context, subject);
    }

    /// Without a message, it asks again for the reply to the last one.
    private void askCoach(Context context, UserContext user, Subject subject) {
        Debrief debrief = subject.debrief(user.journal())
                .orElseThrow(() -> Refusals.conflict("No debrief", "Get the debrief first."));
        LanguageModelClient client = client(context, user, subject);
        String message =
                FormParams.optionalText(context, "message", MESSAGE_MAX).strip();
        var store = new DebriefStore(user.journal());
        if (model.progress(user, subject.key(), ModelFeedback.Job.COACH).running()) {
            throw Refusals.conflict("Still answering", "The coach is still answering. Send this once it's done.");
        }
        if (store.conversation(subject.key()).size() >= LINES_MAX) {
            throw Refusals.conflict("That's a long talk", "A conversation can have up to " + LINES_MAX + " messages.");
        }
        if (!message.isEmpty()) {
            store.add(subject.key(), List.of(new CoachLine(CoachLine.Speaker.CANDIDATE, message)), app().now());
        }
        List<CoachLine> lines = store.conversation(subject.key());
        if (!lines.isEmpty() && lines.getLast().speaker() == CoachLine.Speaker.CANDIDATE) {
            model.startCoach(user, subject, debrief, client);
        }
    }
}
