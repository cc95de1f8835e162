package onsite.app.systemdesign;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import onsite.app.context.AppContext;
import onsite.app.context.UserContext;
import onsite.app.rounds.MockRoundLinker;
import onsite.app.rounds.ResultGuessView;
import onsite.app.rounds.RoundPlan;
import onsite.app.store.ConversationLog;
import onsite.app.store.ConversationLog.SessionEvent;
import onsite.app.store.EntryKind;
import onsite.app.store.SerialRunner;
import onsite.app.store.SubmissionId;
import onsite.app.web.ExerciseThumbnail;
import onsite.app.web.FormattedTime;
import onsite.app.web.HttpErrorException;
import onsite.app.web.PageLayout;
import onsite.app.web.RequestGuard;
import onsite.app.web.Routes;
import onsite.coach.mock.Scorecard;
import onsite.design.CandidateAction;
import onsite.design.DesignInterview;
import onsite.design.DesignSession;
import onsite.design.ScaleRandomizer;
import onsite.design.SimulationOutcome;
import onsite.design.SystemScale;
import onsite.design.WalkthroughQuiz;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Identified;
import onsite.exercise.Slug;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.RoundType;

/// Routes for starting a system design interview, conducting it, and showing its debrief.
final class DesignInterviewRoutes implements Routes {
    /// The field of [CandidateAction.Kind#END] with the score that lists show.
    static final String POINTS = "points";

    private static final String PATH = "/" + SystemDesignType.KIND + "/{slug}";
    private static final String ROOM = PATH + "/{id}";
    private static final int PAST = 50;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final AppContext app;
    private final Supplier<SequencedMap<Slug, DesignInterview>> interviews;
    private final DesignInterviewActions actions;

    /// A user's interview: its stored events, and the state rebuilt from them.
    record LoadedInterview(UserContext user, ConversationLog.StoredConversation talk, DesignSession now) {
        String address() {
            return "/" + SystemDesignType.KIND + "/" + now.interview().slug() + "/"
                    + talk.id().text();
        }
    }

    DesignInterviewRoutes(
            AppContext app, Supplier<SequencedMap<Slug, DesignInterview>> interviews, SerialRunner simulations) {
        this.app = app;
        this.interviews = interviews;
        actions = new DesignInterviewActions(app, this, simulations);
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::start);
        routes.post(PATH, this::begin);
        routes.get(ROOM, this::show);
        actions.addTo(routes, ROOM);
    }

    private static Exercise exercise(UserContext user, Context context) {
        return user.practice().exercises().named(SystemDesignType.KIND, context.pathParam("slug"));
    }

    private DesignInterview interview(UserContext user, Context context) {
        return Optional.ofNullable(
                        interviews.get().get(exercise(user, context).id().slug()))
                .orElseThrow();
    }

    /// The user's sessions of this interview, newest first.
    private static Stream<LoadedInterview> past(UserContext user, DesignInterview interview) {
        return log(user).latest(PAST).stream().flatMap(talk -> restored(user, talk, interview).stream());
    }

    private void start(Context context) {
        UserContext user = app.user(context);
        DesignInterview interview = interview(user, context);
        List<DesignStartView.Past> past = past(user, interview)
                .map(held -> new DesignStartView.Past(
                        held.address(),
                        held.now().level(),
                        !held.now().isOver(),
                        score(held.now()),
                        FormattedTime.of(held.talk().at(), app.now(), app.zone())))
                .toList();
        Level level = past.isEmpty() ? Level.SENIOR : past.getFirst().level();
        app.show(
                context,
                "systemdesign/start",
                interview.title(),
                PageLayout.Section.PRACTICE,
                new DesignStartView(interview, ExerciseThumbnail.of(exercise(user, context)), level, past));
    }

    private static String score(DesignSession over) {
        if (awaitsGuess(over)) {
            return "Ended";
        }
        String points = over.written(POINTS);
        return over.isRepair() ? "A repair" : points.matches("0?") ? "The debrief" : points + " of " + Scorecard.MOST;
    }

    /// Starts an interview. A mock round passes `round` and `level` as query parameters.
    private void begin(Context context) {
        UserContext user = app.user(context);
        DesignInterview interview = interview(user, context);
        Level level = Optional.ofNullable(context.formParam("level"))
                .or(() -> Optional.ofNullable(context.queryParam("level")))
                .flatMap(Level::of)
                .orElse(Level.SENIOR);
        Optional<SystemScale> last = past(user, interview)
                .map(LoadedInterview::now)
                .filter(it -> !it.isRepair())
                .findFirst()
                .map(DesignSession::scale);
        long seed = app.random().nextLong();
        String numbers = ScaleRandomizer.text(ScaleRandomizer.draw(interview, level, last, seed));
        String sender = Optional.ofNullable(context.queryParam("round")).orElse("");
        var item = new RoundPlan.Item(
                RoundType.DESIGN, new ExerciseId(SystemDesignType.KIND, interview.slug()), interview.minutes());
        open(
                user,
                context,
                interview,
                address -> Map.of(
                        "level",
                        level.id(),
                        "seed",
                        String.valueOf(seed),
                        "numbers",
                        numbers,
                        "groundwork",
                        "yes",
                        "walkthrough",
                        String.join(
                                " ",
                                interview.walkthrough().stream()
                                        .map(WalkthroughQuiz.Question::id)
                                        .toList()),
                        "round",
                        rooms(user).enter(sender, item, address).text()));
    }

    /// Creates an interview, and redirects to it.
    ///
    /// @param fields maps the interview's URL to the fields of [CandidateAction.Kind#BEGIN]
    void open(
            UserContext user,
            Context context,
            DesignInterview interview,
            Function<String, Map<String, String>> fields) {
        SubmissionId id = SubmissionId.next(app.now(), app.random());
        String address = "/" + SystemDesignType.KIND + "/" + interview.slug() + "/" + id.text();
        var all = new HashMap<>(fields.apply(address));
        all.put(CandidateAction.KIND, CandidateAction.Kind.BEGIN.id());
        all.put("design", interview.slug().text());
        log(user).begin(new ConversationLog.StoredConversation(id, List.of(new SessionEvent(all, app.now()))));
        context.redirect(address, HttpStatus.SEE_OTHER);
    }

    MockRoundLinker rooms(UserContext user) {
        return app.rooms().apply(user.person());
    }

    /// Lets the other pages show the result, once the candidate has guessed it.
    void reveal(LoadedInterview held) {
        Grade.of(held.now().written("guess"))
                .ifPresent(guess -> rooms(held.user()).guessed(held.now().round(), guess));
    }

    private static boolean awaitsGuess(DesignSession over) {
        return !over.round().isEmpty() && over.written("guess").isEmpty();
    }

    private void show(Context context) {
        UserContext user = app.user(context);
        LoadedInterview held = held(user, context);
        DesignSession now = held.now();
        String title = now.interview().title();
        if (!now.isOver()) {
            String at = Optional.ofNullable(context.queryParam("at")).orElse("");
            DesignRoomView room =
                    DesignRoomViewBuilder.view(held, app, at, rooms(user).hasAnotherQuestion(now.round()));
            RequestGuard.allowRecording(context);
            app.show(context, "systemdesign/room", title, PageLayout.Section.PRACTICE, room);
        } else if (awaitsGuess(now)) {
            ResultGuessView guess = ResultGuessView.hiring(DesignDebrief.subject(now), held.address() + "/guess");
            app.show(context, "rounds/guess", "Debrief: " + title, PageLayout.Section.MOCK, guess);
        } else {
            // An interview that ended without a measurement gets one when it's first opened.
            LoadedInterview over = now.written(POINTS).isEmpty() ? actions.measured(held) : held;
            reveal(over); // in case the guess never reached the round
            DesignDebrief debrief = DesignDebrief.of(over, rooms(user).onward(now.round()));
            app.show(context, "systemdesign/debrief", "Debrief: " + title, PageLayout.Section.MOCK, debrief);
        }
    }

    /// Loads the interview whose id is in the URL.
    LoadedInterview held(UserContext user, Context context) {
        DesignInterview interview = interview(user, context);
        return SubmissionId.of(context.pathParam("id"))
                .flatMap(log(user)::find)
                .flatMap(talk -> restored(user, talk, interview))
                .orElseThrow(() -> new HttpErrorException(404, "No such interview", "This interview doesn't exist."));
    }

    /// Appends an action, and returns the new state.
    LoadedInterview add(LoadedInterview held, CandidateAction.Kind kind, Map<String, String> fields) {
        var all = new HashMap<>(fields);
        all.put(CandidateAction.KIND, kind.id());
        log(held.user()).say(held.talk().id(), held.talk().said().size(), new SessionEvent(all, app.now()));
        return log(held.user())
                .find(held.talk().id())
                .flatMap(talk -> restored(held.user(), talk, held.now().interview()))
                .orElseThrow();
    }

    /// Empty if the stored session is corrupt, or about another system.
    private static Optional<LoadedInterview> restored(
            UserContext user, ConversationLog.StoredConversation talk, DesignInterview interview) {
        List<CandidateAction> acts = talk.said().stream()
                .flatMap(said ->
                        Identified.of(CandidateAction.Kind.class, said.fields().getOrDefault(CandidateAction.KIND, ""))
                                .map(kind -> new CandidateAction(kind, said.fields(), said.at()))
                                .stream())
                .toList();
        return acts.isEmpty()
                        || !acts.getFirst()
                                .get("design")
                                .equals(interview.slug().text())
                ? Optional.empty()
                : Optional.of(new LoadedInterview(
                        user, talk, new DesignSession(interview, acts, DesignInterviewRoutes::outcome)));
    }

    private static SimulationOutcome outcome(String json) {
        try {
            return JSON.readValue(json, SimulationOutcome.class);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String json(SimulationOutcome outcome) {
        try {
            return JSON.writeValueAsString(outcome);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    static ConversationLog log(UserContext user) {
        return user.journal().conversations(EntryKind.DESIGN_INTERVIEW);
    }
}
