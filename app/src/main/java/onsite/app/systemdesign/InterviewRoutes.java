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
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.rounds.GuessView;
import onsite.app.rounds.OwnRooms;
import onsite.app.rounds.RoundPlan;
import onsite.app.store.Kind;
import onsite.app.store.SubmissionId;
import onsite.app.store.TalkLog;
import onsite.app.store.TalkLog.Said;
import onsite.app.store.Turns;
import onsite.app.web.Chrome;
import onsite.app.web.Guard;
import onsite.app.web.Moment;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.app.web.Sketch;
import onsite.coach.mock.Score;
import onsite.design.Act;
import onsite.design.DesignInterview;
import onsite.design.Interviewing;
import onsite.design.Outcome;
import onsite.design.Scale;
import onsite.design.ScaleDraw;
import onsite.design.Walkthrough;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Identified;
import onsite.exercise.Slug;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.RoundType;

/// Routes for starting a system design interview, conducting it, and showing its debrief.
final class InterviewRoutes implements Routes {
    /// The field of [Act.Kind#END] with the score that lists show.
    static final String POINTS = "points";

    private static final String PATH = "/" + SystemDesignType.KIND + "/{slug}";
    private static final String ROOM = PATH + "/{id}";
    private static final int PAST = 50;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final House house;
    private final Supplier<SequencedMap<Slug, DesignInterview>> interviews;
    private final InterviewActions actions;

    /// A user's interview: its stored events, and the state rebuilt from them.
    record Held(Visit visit, TalkLog.Talk talk, Interviewing now) {
        String address() {
            return "/" + SystemDesignType.KIND + "/" + now.interview().slug() + "/"
                    + talk.id().text();
        }
    }

    InterviewRoutes(House house, Supplier<SequencedMap<Slug, DesignInterview>> interviews, Turns simulations) {
        this.house = house;
        this.interviews = interviews;
        actions = new InterviewActions(house, this, simulations);
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::start);
        routes.post(PATH, this::begin);
        routes.get(ROOM, this::show);
        actions.addTo(routes, ROOM);
    }

    private static Exercise exercise(Visit visit, Context context) {
        return visit.practice().exercises().named(SystemDesignType.KIND, context.pathParam("slug"));
    }

    private DesignInterview interview(Visit visit, Context context) {
        return Optional.ofNullable(
                        interviews.get().get(exercise(visit, context).id().slug()))
                .orElseThrow();
    }

    /// The user's sessions of this interview, newest first.
    private static Stream<Held> past(Visit visit, DesignInterview interview) {
        return log(visit).latest(PAST).stream().flatMap(talk -> restored(visit, talk, interview).stream());
    }

    private void start(Context context) {
        Visit visit = house.visit(context);
        DesignInterview interview = interview(visit, context);
        List<StartView.Past> past = past(visit, interview)
                .map(held -> new StartView.Past(
                        held.address(),
                        held.now().level(),
                        !held.now().isOver(),
                        score(held.now()),
                        Moment.of(held.talk().at(), house.now(), house.zone())))
                .toList();
        Level level = past.isEmpty() ? Level.SENIOR : past.getFirst().level();
        house.show(
                context,
                "systemdesign/start",
                interview.title(),
                Chrome.Section.PRACTICE,
                new StartView(interview, Sketch.of(exercise(visit, context)), level, past));
    }

    private static String score(Interviewing over) {
        if (awaitsGuess(over)) {
            return "Ended";
        }
        String points = over.written(POINTS);
        return over.isRepair() ? "A repair" : points.matches("0?") ? "The debrief" : points + " of " + Score.MOST;
    }

    /// Starts an interview. A mock round passes `round` and `level` as query parameters.
    private void begin(Context context) {
        Visit visit = house.visit(context);
        DesignInterview interview = interview(visit, context);
        Level level = Optional.ofNullable(context.formParam("level"))
                .or(() -> Optional.ofNullable(context.queryParam("level")))
                .flatMap(Level::of)
                .orElse(Level.SENIOR);
        Optional<Scale> last = past(visit, interview)
                .map(Held::now)
                .filter(it -> !it.isRepair())
                .findFirst()
                .map(Interviewing::scale);
        long seed = house.random().nextLong();
        String numbers = ScaleDraw.text(ScaleDraw.draw(interview, level, last, seed));
        String sender = Optional.ofNullable(context.queryParam("round")).orElse("");
        var item = new RoundPlan.Item(
                RoundType.DESIGN, new ExerciseId(SystemDesignType.KIND, interview.slug()), interview.minutes());
        open(
                visit,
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
                                        .map(Walkthrough.Question::id)
                                        .toList()),
                        "round",
                        rooms(visit).enter(sender, item, address).text()));
    }

    /// Creates an interview, and redirects to it.
    ///
    /// @param fields maps the interview's URL to the fields of [Act.Kind#BEGIN]
    void open(Visit visit, Context context, DesignInterview interview, Function<String, Map<String, String>> fields) {
        SubmissionId id = SubmissionId.next(house.now(), house.random());
        String address = "/" + SystemDesignType.KIND + "/" + interview.slug() + "/" + id.text();
        var all = new HashMap<>(fields.apply(address));
        all.put(Act.KIND, Act.Kind.BEGIN.id());
        all.put("design", interview.slug().text());
        log(visit).begin(new TalkLog.Talk(id, List.of(new Said(all, house.now()))));
        context.redirect(address, HttpStatus.SEE_OTHER);
    }

    OwnRooms rooms(Visit visit) {
        return house.rooms().apply(visit.person());
    }

    /// Lets the other pages show the result, once the candidate has guessed it.
    void reveal(Held held) {
        Grade.of(held.now().written("guess"))
                .ifPresent(guess -> rooms(held.visit()).guessed(held.now().round(), guess));
    }

    private static boolean awaitsGuess(Interviewing over) {
        return !over.round().isEmpty() && over.written("guess").isEmpty();
    }

    private void show(Context context) {
        Visit visit = house.visit(context);
        Held held = held(visit, context);
        Interviewing now = held.now();
        String title = now.interview().title();
        if (!now.isOver()) {
            String at = Optional.ofNullable(context.queryParam("at")).orElse("");
            RoomView room = Rooms.view(held, house, at, rooms(visit).hasAnotherQuestion(now.round()));
            Guard.allowRecording(context);
            house.show(context, "systemdesign/room", title, Chrome.Section.PRACTICE, room);
        } else if (awaitsGuess(now)) {
            GuessView guess = GuessView.hiring(DesignDebrief.subject(now), held.address() + "/guess");
            house.show(context, "rounds/guess", "Debrief: " + title, Chrome.Section.MOCK, guess);
        } else {
            // An interview that ended without a measurement gets one when it's first opened.
            Held over = now.written(POINTS).isEmpty() ? actions.measured(held) : held;
            reveal(over); // in case the guess never reached the round
            DesignDebrief debrief = DesignDebrief.of(over, rooms(visit).onward(now.round()));
            house.show(context, "systemdesign/debrief", "Debrief: " + title, Chrome.Section.MOCK, debrief);
        }
    }

    /// Loads the interview whose id is in the URL.
    Held held(Visit visit, Context context) {
        DesignInterview interview = interview(visit, context);
        return SubmissionId.of(context.pathParam("id"))
                .flatMap(log(visit)::find)
                .flatMap(talk -> restored(visit, talk, interview))
                .orElseThrow(() -> new Refusal(404, "No such interview", "This interview doesn't exist."));
    }

    /// Appends an action, and returns the new state.
    Held add(Held held, Act.Kind kind, Map<String, String> fields) {
        var all = new HashMap<>(fields);
        all.put(Act.KIND, kind.id());
        log(held.visit()).say(held.talk().id(), held.talk().said().size(), new Said(all, house.now()));
        return log(held.visit())
                .find(held.talk().id())
                .flatMap(talk -> restored(held.visit(), talk, held.now().interview()))
                .orElseThrow();
    }

    /// Empty if the stored session is corrupt, or about another system.
    private static Optional<Held> restored(Visit visit, TalkLog.Talk talk, DesignInterview interview) {
        List<Act> acts = talk.said().stream()
                .flatMap(said -> Identified.of(Act.Kind.class, said.fields().getOrDefault(Act.KIND, ""))
                        .map(kind -> new Act(kind, said.fields(), said.at()))
                        .stream())
                .toList();
        return acts.isEmpty()
                        || !acts.getFirst()
                                .get("design")
                                .equals(interview.slug().text())
                ? Optional.empty()
                : Optional.of(new Held(visit, talk, new Interviewing(interview, acts, InterviewRoutes::outcome)));
    }

    private static Outcome outcome(String json) {
        try {
            return JSON.readValue(json, Outcome.class);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String json(Outcome outcome) {
        try {
            return JSON.writeValueAsString(outcome);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    static TalkLog log(Visit visit) {
        return visit.journal().talks(Kind.DESIGN_INTERVIEW);
    }
}
