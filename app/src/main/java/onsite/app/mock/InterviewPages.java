package onsite.app.mock;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.app.context.AppContext;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundPlan;
import onsite.app.rounds.RoundState;
import onsite.app.store.RoundLinkStore;
import onsite.app.web.PageLayout;
import onsite.app.web.RequestGuard;
import onsite.app.web.Routes;
import onsite.catalog.interview.InterviewContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import onsite.exercise.interview.RoundOutline;
import onsite.exercise.interview.RoundType;

/// Routes for a single mock interview: its start page, and the page on which a round runs.
public final class InterviewPages implements Routes {
    /// How long the debrief waits for complexity measurements. After that, it warns that its result may change.
    private static final Duration MEASURING_MAX = Duration.ofSeconds(15);

    private static final int EARLIER = 5;
    private static final int LOOKED_AT = 100;
    private static final int MINUTES_USUAL = 45;

    private final MockContext mocks;
    private final AppContext app;
    private final InterviewContent content;

    public InterviewPages(MockContext mocks) {
        this.mocks = mocks;
        this.app = mocks.app();
        this.content = mocks.app().interview();
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/interview/{slug}", this::start);
        routes.post("/interview/{slug}", this::begin);
        routes.get("/interview/session/{id}", this::session);
    }

    private void start(Context context) {
        MockUserContext mock = mocks.user(context);
        Problem problem = mock.user().lookup().problem(context);
        Optional<RoundOutline> frame = Optional.ofNullable(content.frames().get(RoundType.CODING));
        var view = new InterviewStartView(
                problem.slug().text(),
                problem.name(),
                frame.map(f -> f.minutes().toString()).orElse("" + MINUTES_USUAL),
                frame.map(RoundOutline::stages).orElse(List.of()).stream()
                        .map(s -> new InterviewStartView.Stage(
                                s.name(), s.minutes().toString(), s.does()))
                        .toList(),
                mock.sessions().singles(LOOKED_AT).stream()
                        .filter(round -> isAbout(round, problem))
                        .limit(EARLIER)
                        .map(round -> MockPages.past(mock, app, round))
                        .toList());
        app.show(context, "mock/interview-start", "Interview: " + problem.name(), PageLayout.Section.MOCK, view);
    }

    private static boolean isAbout(RoundState round, Problem problem) {
        return round.plan().items().stream()
                .anyMatch(item -> item.exercise().equals(ExerciseId.problem(problem.slug())));
    }

    private void begin(Context context) {
        MockUserContext mock = mocks.user(context);
        Problem problem = mock.user().lookup().problem(context);
        int minutes = Optional.ofNullable(content.frames().get(RoundType.CODING))
                .map(frame -> frame.minutes().most())
                .orElse(MINUTES_USUAL);
        context.redirect(
                "/interview/session/" + mock.sessions().begin(RoundPlan.single(problem.slug(), minutes)),
                HttpStatus.SEE_OTHER);
    }

    private void session(Context context) {
        MockUserContext mock = mocks.user(context);
        RoundState round = mock.find().round(context);
        Optional<String> room = round.plan().shared()
                ? new RoundLinkStore(app.store()).find(round.id()).map(link -> SharedRound.HOST + link.id())
                : room(round);
        PageLayout.Section section = PageLayout.Section.MOCK;
        if (room.isPresent()) {
            context.redirect(room.get(), HttpStatus.SEE_OTHER);
        } else if (!round.ended()) {
            SessionView view = mock.rounds().view(round, mock.draws().level());
            RequestGuard.allowRecording(context);
            app.show(context, "mock/session", view.title(), section, view);
        } else if (!round.isRevealed()) {
            app.show(
                    context,
                    "mock/guess",
                    "Your guess",
                    section,
                    mock.debriefs().guess(round));
        } else {
            round.items().stream()
                    .flatMap(item -> item.submissions().stream())
                    .forEach(sent -> app.submissions().awaitExplanation(sent.id(), MEASURING_MAX));
            app.show(
                    context, "mock/debrief", "Debrief", section, mock.debriefs().view(round));
        }
    }

    /// The URL of the exercise's own page, while the candidate is working there, or if it was the round's only
    /// item.
    private static Optional<String> room(RoundState round) {
        return round.current()
                .filter(item -> round.ended()
                        ? round.items().size() == 1 && item.result().isPresent()
                        : item.result().isEmpty())
                .map(RoundItem::room)
                .filter(address -> !address.isEmpty());
    }
}
