package onsite.app.mock;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundPlan;
import onsite.app.rounds.RoundState;
import onsite.app.store.RoundLinks;
import onsite.app.web.Chrome;
import onsite.app.web.Guard;
import onsite.app.web.Routes;
import onsite.catalog.interview.InterviewContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import onsite.exercise.interview.Frame;
import onsite.exercise.interview.RoundType;

/// Routes for a single mock interview: its start page, and the page on which a round runs.
public final class InterviewPages implements Routes {
    /// How long the debrief waits for complexity measurements. After that, it warns that its result may change.
    private static final Duration MEASURING_MAX = Duration.ofSeconds(15);

    private static final int EARLIER = 5;
    private static final int LOOKED_AT = 100;
    private static final int MINUTES_USUAL = 45;

    private final Mocks mocks;
    private final House house;
    private final InterviewContent content;

    public InterviewPages(Mocks mocks) {
        this.mocks = mocks;
        this.house = mocks.house();
        this.content = mocks.house().interview();
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/interview/{slug}", this::start);
        routes.post("/interview/{slug}", this::begin);
        routes.get("/interview/session/{id}", this::session);
    }

    private void start(Context context) {
        MockVisit mock = mocks.visit(context);
        Problem problem = mock.visit().lookup().problem(context);
        Optional<Frame> frame = Optional.ofNullable(content.frames().get(RoundType.CODING));
        var view = new InterviewStartView(
                problem.slug().text(),
                problem.name(),
                frame.map(f -> f.minutes().toString()).orElse("" + MINUTES_USUAL),
                frame.map(Frame::stages).orElse(List.of()).stream()
                        .map(s -> new InterviewStartView.Stage(
                                s.name(), s.minutes().toString(), s.does()))
                        .toList(),
                mock.sessions().singles(LOOKED_AT).stream()
                        .filter(round -> isAbout(round, problem))
                        .limit(EARLIER)
                        .map(round -> MockPages.past(mock, house, round))
                        .toList());
        house.show(context, "mock/interview-start", "Interview: " + problem.name(), Chrome.Section.MOCK, view);
    }

    private static boolean isAbout(RoundState round, Problem problem) {
        return round.plan().items().stream()
                .anyMatch(item -> item.exercise().equals(ExerciseId.problem(problem.slug())));
    }

    private void begin(Context context) {
        MockVisit mock = mocks.visit(context);
        Problem problem = mock.visit().lookup().problem(context);
        int minutes = Optional.ofNullable(content.frames().get(RoundType.CODING))
                .map(frame -> frame.minutes().most())
                .orElse(MINUTES_USUAL);
        context.redirect(
                "/interview/session/" + mock.sessions().begin(RoundPlan.single(problem.slug(), minutes)),
                HttpStatus.SEE_OTHER);
    }

    private void session(Context context) {
        MockVisit mock = mocks.visit(context);
        RoundState round = mock.find().round(context);
        Optional<String> room = round.plan().shared()
                ? new RoundLinks(house.store()).find(round.id()).map(link -> SharedRound.HOST + link.id())
                : room(round);
        Chrome.Section section = Chrome.Section.MOCK;
        if (room.isPresent()) {
            context.redirect(room.get(), HttpStatus.SEE_OTHER);
        } else if (!round.ended()) {
            SessionView view = mock.rounds().view(round, mock.draws().level());
            Guard.allowRecording(context);
            house.show(context, "mock/session", view.title(), section, view);
        } else if (!round.isRevealed()) {
            house.show(
                    context,
                    "mock/guess",
                    "Your guess",
                    section,
                    mock.debriefs().guess(round));
        } else {
            round.items().stream()
                    .flatMap(item -> item.submissions().stream())
                    .forEach(sent -> house.submissions().awaitExplanation(sent.id(), MEASURING_MAX));
            house.show(
                    context, "mock/debrief", "Debrief", section, mock.debriefs().view(round));
        }
    }

    /// The URL of the exercise's own page, while the candidate is working there, or if it was the round's only item.
    private static Optional<String> room(RoundState round) {
        return round.current()
                .filter(item -> round.ended()
                        ? round.items().size() == 1 && item.result().isPresent()
                        : item.result().isEmpty())
                .map(RoundItem::room)
                .filter(address -> !address.isEmpty());
    }
}
