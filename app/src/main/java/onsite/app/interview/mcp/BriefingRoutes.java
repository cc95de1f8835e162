package onsite.app.interview.mcp;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.interview.debrief.RoundDebrief;
import onsite.app.interview.feedback.FeedbackService;
import onsite.app.interview.mock.MockContext;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.text.RecordJson;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;
import onsite.debrief.DebriefRequest;
import onsite.debrief.Reader;
import onsite.interviewer.Interviewer;

/// The routes that `onsite mcp` reads from. They're private to it.
public final class BriefingRoutes implements Routes {
    static final String PATH = "/api/v1/briefings/";

    /// How a request for a debrief begins.
    static final String REQUEST = "Follow this request";

    private static final int INPUT_MAX = 20_000;
    private static final Duration MEASURING_MAX = Duration.ofSeconds(15);

    private final MockContext mocks;
    private final FeedbackService feedback;

    public BriefingRoutes(MockContext mocks, FeedbackService feedback) {
        this.mocks = mocks;
        this.feedback = feedback;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH + "{id}", mocks.app().withUser(this::brief), RouteAccess.OWN_COMPUTER);
        routes.post(PATH + "{id}/tools", mocks.app().withUser(this::runTool), RouteAccess.OWN_COMPUTER);
        routes.get(PATH + "{id}/reading", mocks.app().withUser(this::step), RouteAccess.OWN_COMPUTER);
        routes.post(PATH + "{id}/reading", mocks.app().withUser(this::takeReply), RouteAccess.OWN_COMPUTER);
    }

    private RoundState round(UserContext user, Context context) {
        return SessionId.of(context.pathParam("id"))
                .flatMap(mocks.sessions().of(user)::round)
                .filter(round -> !round.plan().shared())
                .orElseThrow(() ->
                        Refusals.notFound("No such round", "Onsite has no round with this id. Call start_round."));
    }

    private static String site(Context context) {
        return RequestIdentity.link(context, "");
    }

    private static void respond(Context context, Record body) {
        context.contentType("application/json").result(RecordJson.write(body));
    }

    private void brief(UserContext user, Context context) {
        respond(context, new RoundBriefer(mocks, user, round(user, context), site(context)).briefing());
    }

    private void runTool(UserContext user, Context context) {
        Interviewer interviewer = new RoundBriefer(mocks, user, round(user, context), site(context))
                .interviewer()
                .orElseThrow(() -> Refusals.conflict("No tools", "This round has no interviewer right now."));
        context.result(interviewer.run(
                FormParams.field(context, "name"), FormParams.optionalText(context, "input", INPUT_MAX)));
    }

    /// The request for the debrief, or else the result.
    private void step(UserContext user, Context context) {
        RoundState round = round(user, context);
        Optional<Subject> unread = subject(user, round)
                .filter(it -> it.round().hasWork() && it.debrief(user.journal()).isEmpty());
        context.result(
                unread.map(subject -> request(user, subject, context)).orElseGet(() -> result(user, round, context)));
    }

    /// Earlier debriefs stay out, because the candidate hasn't agreed to send them to this app.
    private String request(UserContext user, Subject subject, Context context) {
        return REQUEST + ", and pass your whole reply to submit_reading. Don't show it to the candidate before"
                + " Onsite has checked it. They can also get their debrief another way, at " + site(context)
                + subject.address() + ".\n\n"
                + feedback.request(user, subject, false).textWithCheck();
    }

    private String result(UserContext user, RoundState round, Context context) {
        var debrief = RoundDebrief.of(mocks.user(user), round);
        List<String> lines = new ArrayList<>(debrief.headline());
        lines.add(debrief.standing());
        lines.add(debrief.note());
        debrief.result().debrief().ifPresent(it -> {
            lines.add(it.capped().isEmpty() ? "" : "The measurements allow no higher grade. " + it.capped());
            lines.add(
                    it.counts() || it.grade().isEmpty()
                            ? ""
                            : "The reader's grade doesn't count, because it failed Onsite's check. Don't try again: the candidate can get a grade another way, at the address below.");
            lines.add(it.text().replace("](#line-", "](" + site(context) + round.address() + "#line-"));
        });
        debrief.facts().forEach(fact -> lines.add(fact.line()));
        lines.add("The whole debrief: " + site(context) + round.address());
        return lines.stream().filter(line -> !line.isBlank()).collect(Collectors.joining("\n"));
    }

    private Optional<Subject> subject(UserContext user, RoundState round) {
        if (!round.ended()) {
            throw Refusals.conflict("Not over yet", "The round is still running. Call end_round first.");
        }
        round.items().stream()
                .flatMap(item -> item.submissions().stream())
                .forEach(sent -> mocks.app().submissions().awaitExplanation(sent.id(), MEASURING_MAX));
        Optional<Subject> subject =
                feedback.find(user, RoundState.SUBJECT, round.id().text());
        if (subject.isPresent() && !subject.get().waiting().isEmpty()) {
            throw Refusals.conflict("Not yet", subject.get().waiting() + " Try again in a minute.");
        }
        return subject;
    }

    /// An app gets one try, or it could guess until it passes the check.
    private void takeReply(UserContext user, Context context) {
        Subject subject = subject(user, round(user, context))
                .orElseThrow(() -> Refusals.conflict("Nothing to read", "This round takes no reader."));
        try {
            if (subject.debrief(user.journal()).isEmpty()) {
                feedback.takeReply(
                        user,
                        subject,
                        FormParams.text(context, "reply", FeedbackService.REPLY_MAX),
                        Reader.Delivery.MCP);
            }
        } catch (DebriefRequest.Unusable e) {
            throw Refusals.invalid("Not a reply", e.sentence() + " end_round returns the request.");
        }
        step(user, context);
    }
}
