package onsite.app.assisted;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import onsite.app.assisted.Assistant.Reply;
import onsite.app.assisted.Round.Phase;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.models.LanguageModel;
import onsite.app.practice.NextStep;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundPlan;
import onsite.app.store.Kind;
import onsite.app.store.SubmissionId;
import onsite.app.submissions.EditorCode;
import onsite.app.web.Chrome;
import onsite.app.web.Forms;
import onsite.app.web.Moment;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.codebase.assisted.Assisted;
import onsite.codebase.assisted.Proposal;
import onsite.exercise.Exercise;
import onsite.exercise.interview.RoundType;

/// Routes for starting an assisted round, working in it, and reading its debrief.
public final class AssistedPages implements Routes {
    private static final String PATH = "/" + Assisted.KIND + "/{slug}";
    private static final int PAST = 200;
    private static final int PAST_SHOWN = 8;

    private final House house;

    /// One lock for each round that has been replayed.
    private final Map<SubmissionId, Object> replaying = new ConcurrentHashMap<>();

    /// @param open the URL of an unfinished round
    public record Start(
            Exercise exercise, Assisted assisted, boolean installed, Optional<String> open, List<Past> past) {}

    public record Past(String address, String result, Moment at) {}

    /// @param onward the URL at which the mock round continues
    public record Over(Debrief debrief, Optional<String> onward, Optional<NextStep> next) {}

    AssistedPages(House house) {
        this.house = house;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::start);
        routes.post(PATH, this::begin);
        routes.get(PATH + "/{id}", context -> show(context, false));
        routes.get(PATH + "/{id}/repair", context -> show(context, true));
        routes.post(PATH + "/{id}/{move}", this::move);
    }

    private Exercise exercise(Visit visit, Context context) {
        return visit.practice().exercises().named(Assisted.KIND, context.pathParam("slug"));
    }

    private AssistedGrader grader(Exercise exercise) {
        return (AssistedGrader) house.submissions().grader(exercise.id());
    }

    private Moves moves(Visit visit, Exercise exercise, SubmissionId id) {
        AssistedGrader grader = grader(exercise);
        return new Moves(grader.exercise(), id, visit.journal(), house.clock(), grader.workshop());
    }

    private Moves moves(Visit visit, Context context) {
        return moves(
                visit,
                exercise(visit, context),
                SubmissionId.of(context.pathParam("id"))
                        .orElseThrow(() -> new Refusal(404, "No such round", "This assisted round doesn't exist.")));
    }

    private void start(Context context) {
        Visit visit = house.visit(context);
        Exercise exercise = exercise(visit, context);
        Assisted assisted = grader(exercise).exercise();
        List<Round> rounds = visit.journal().talks(Kind.ASSISTED).latest(PAST).stream()
                .flatMap(talk -> Round.of(assisted, talk).stream())
                .limit(PAST_SHOWN)
                .toList();
        var view = new Start(
                exercise,
                assisted,
                house.toolchains().apply(assisted.about().language()).isPresent(),
                rounds.stream()
                        .limit(1)
                        .filter(it -> it.phase() != Phase.OVER && !isInFolder(it))
                        .map(Round::address)
                        .findFirst(),
                rounds.stream()
                        .filter(it -> it.phase() == Phase.OVER)
                        .map(it -> new Past(
                                it.address(),
                                Debrief.of(it).shared().result(),
                                house.results().moment(it.steps().getFirst().at())))
                        .toList());
        house.show(context, "assisted/start", exercise.name(), Chrome.Section.PRACTICE, view);
    }

    private static boolean isInFolder(Round round) {
        return !round.begun("folder").isEmpty();
    }

    /// Starts a round. A mock round passes its id in the `round` query parameter.
    private void begin(Context context) {
        Visit visit = house.visit(context);
        Exercise exercise = exercise(visit, context);
        Moves moves = moves(visit, exercise, SubmissionId.next(house.now(), house.random()));
        String address = Round.address(moves.exercise(), moves.id());
        var item = new RoundPlan.Item(RoundType.ASSISTED, exercise.id(), exercise.minutes());
        String mock = Optional.ofNullable(context.queryParam("round"))
                .map(it -> house.rooms()
                        .apply(visit.person())
                        .enter(it, item, address)
                        .text())
                .orElse("");
        moves.begin(mock, "", house.random());
        context.redirect(address, HttpStatus.SEE_OTHER);
    }

    private void show(Context context, boolean repair) {
        Visit visit = house.visit(context);
        Round round = moves(visit, context).round();
        String name = round.exercise().about().name();
        boolean repairing = repair && round.first(Step.Event.REOPENED).isPresent();
        if (round.phase() == Phase.WAITING) {
            house.show(context, "assisted/waiting", name, Chrome.Section.PRACTICE, round);
        } else if (round.phase() == Phase.OVER && !repairing) {
            var view = new Over(
                    Debrief.of(round),
                    house.rooms().apply(visit.person()).onward(round.begun("round")),
                    visit.next(round.exercise().id()));
            house.show(context, "assisted/debrief", "Debrief: " + name, Chrome.Section.PRACTICE, view);
        } else if (round.phase() == Phase.CODING && isInFolder(round)) {
            throw new Refusal(
                    409,
                    "This round is in your editor",
                    "Its code is in " + round.begun("folder") + ". Continue with ./onsite assistant.");
        } else {
            house.understanding().prepare();
            var view = new RoomView(round, house.ownModel().get().map(LanguageModel::server), house.now());
            house.show(context, "assisted/room", name, Chrome.Section.PRACTICE, view);
        }
    }

    /// Handles an action from the editor. Each one includes the current `code`, which is saved first.
    private void move(Context context) throws InterruptedException {
        Visit visit = house.visit(context);
        Moves moves = moves(visit, context);
        save(moves, context);
        context.header("Code-Version", String.valueOf(moves.round().version()));
        String line = Forms.field(context, "line");
        switch (context.pathParam("move")) {
            case "save" -> {
                context.status(HttpStatus.NO_CONTENT);
                return;
            }
            case "test" -> moves.test();
            case "ask" -> ask(moves, context);
            case "allow" -> allow(moves, context);
            case "apply" -> shown(moves, context).apply();
            case "copied" -> shown(moves, context).copied();
            case "discard" -> shown(moves, context).discard(line);
            case "another" -> shown(moves, context).anotherWay(line);
            case "undo" -> moves.undo();
            case "next" -> {
                if (Forms.whole(context, "stage") == moves.round().stage()) {
                    moves.advance();
                }
            }
            case "stop" -> moves.stop();
            case "answer" -> answer(moves, context);
            case "replay" -> conclude(visit, moves);
            case "repair" -> moves.reopen();
            default -> throw new Refusal(404, "Not found", "A round has no such move.");
        }
        Round round = moves.round();
        boolean repairing = round.first(Step.Event.REOPENED).isPresent();
        context.redirect(round.address() + (repairing ? "/repair" : ""), HttpStatus.SEE_OTHER);
    }

    private synchronized void save(Moves moves, Context context) {
        String code = context.formParam("code");
        if (code == null) {
            return;
        }
        Round round = moves.round();
        Map<String, String> files = EditorCode.files(code.replace("\r\n", "\n"));
        if (Forms.whole(context, "version") != round.version()
                && !moves.exercise().own(files).equals(round.files())) {
            throw new Refusal(
                    409,
                    "Changed elsewhere",
                    "This round's code has changed in another tab. Copy what you want to keep, then reload.");
        }
        moves.save(files);
    }

    /// Rejects the request unless the open proposal is the one that the candidate saw.
    private static Moves shown(Moves moves, Context context) {
        if (moves.open().made().number() != Forms.whole(context, "offer")) {
            throw new Refusal(409, "Too late", "Another proposal is open now. Reload the page.");
        }
        return moves;
    }

    private LanguageModel model() {
        return house.ownModel()
                .get()
                .orElseThrow(() -> new Refusal(409, "No model", "Your language model is off. See Setup."));
    }

    private void allow(Moves moves, Context context) {
        LanguageModel model = model();
        if (!Forms.field(context, "address").equals(model.server().address().toString())) {
            throw new Refusal(409, "Another model", "Your model has changed. Reload the page.");
        }
        moves.allow(model);
    }

    private void ask(Moves moves, Context context) {
        String typed = Forms.field(context, "text");
        String file = Forms.field(context, "file");
        Function<Assistant, Reply> request;
        String text;
        switch (Forms.field(context, "button")) {
            case "explain" -> {
                int cursor = Forms.whole(context, "cursor");
                text = "Explain the code at line %s of %s".formatted(cursor, file);
                request = it -> it.explain(file, cursor);
            }
            case "fix" -> {
                text = Requests.FIX;
                request = Assistant::fix;
            }
            case "test" -> {
                text = "Write a test";
                request = it -> it.forTask(Proposal.TEST);
            }
            default -> {
                text = typed;
                request = it -> it.to(typed, house.models().embedder());
            }
        }
        if (Forms.field(context, "model").isEmpty()) {
            moves.ask(text, request);
        } else {
            moves.ask(text, model());
        }
    }

    private static void answer(Moves moves, Context context) {
        if (moves.round().first(Step.Event.ANSWERED).isEmpty()) {
            moves.answer(IntStream.range(0, moves.exercise().about().questions().size())
                    .mapToObj(i -> Forms.field(context, "answer" + i))
                    .toList());
        }
    }

    private void conclude(Visit visit, Moves moves) throws InterruptedException {
        synchronized (replaying.computeIfAbsent(moves.round().id(), _ -> new Object())) {
            moves.conclude(debrief -> house.rooms()
                    .apply(visit.person())
                    .leave(
                            debrief.round().begun("round"),
                            debrief.round().address(),
                            new RoundItem.Result(
                                    debrief.points(), debrief.vote(), String.join(" ", debrief.headline()))));
        }
    }
}
