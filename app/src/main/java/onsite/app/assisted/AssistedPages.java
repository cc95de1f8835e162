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
import onsite.app.assisted.AssistedRound.Phase;
import onsite.app.assisted.ScriptedAssistant.Reply;
import onsite.app.context.AppContext;
import onsite.app.context.UserContext;
import onsite.app.models.LanguageModelClient;
import onsite.app.practice.NextStep;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundPlan;
import onsite.app.store.EntryKind;
import onsite.app.store.SubmissionId;
import onsite.app.submissions.EditorCode;
import onsite.app.web.FormParams;
import onsite.app.web.FormattedTime;
import onsite.app.web.HttpErrorException;
import onsite.app.web.PageLayout;
import onsite.app.web.Routes;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.Proposal;
import onsite.exercise.Exercise;
import onsite.exercise.interview.RoundType;

/// Routes for starting an assisted round, working in it, and reading its debrief.
public final class AssistedPages implements Routes {
    private static final String PATH = "/" + AssistedExercise.KIND + "/{slug}";
    private static final int PAST = 200;
    private static final int PAST_SHOWN = 8;

    private final AppContext app;

    /// One lock for each round that has been replayed.
    private final Map<SubmissionId, Object> replaying = new ConcurrentHashMap<>();

    /// @param open the URL of an unfinished round
    public record Start(
            Exercise exercise, AssistedExercise assisted, boolean installed, Optional<String> open, List<Past> past) {}

    public record Past(String address, String result, FormattedTime at) {}

    /// @param onward the URL at which the mock round continues
    public record Over(AssistedDebrief debrief, Optional<String> onward, Optional<NextStep> next) {}

    AssistedPages(AppContext app) {
        this.app = app;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::start);
        routes.post(PATH, this::begin);
        routes.get(PATH + "/{id}", context -> show(context, false));
        routes.get(PATH + "/{id}/repair", context -> show(context, true));
        routes.post(PATH + "/{id}/{move}", this::move);
    }

    private Exercise exercise(UserContext user, Context context) {
        return user.practice().exercises().named(AssistedExercise.KIND, context.pathParam("slug"));
    }

    private AssistedGrader grader(Exercise exercise) {
        return (AssistedGrader) app.submissions().grader(exercise.id());
    }

    private AssistedActions moves(UserContext user, Exercise exercise, SubmissionId id) {
        AssistedGrader grader = grader(exercise);
        return new AssistedActions(grader.exercise(), id, user.journal(), app.clock(), grader.workshop());
    }

    private AssistedActions moves(UserContext user, Context context) {
        return moves(
                user,
                exercise(user, context),
                SubmissionId.of(context.pathParam("id"))
                        .orElseThrow(() ->
                                new HttpErrorException(404, "No such round", "This assisted round doesn't exist.")));
    }

    private void start(Context context) {
        UserContext user = app.user(context);
        Exercise exercise = exercise(user, context);
        AssistedExercise assisted = grader(exercise).exercise();
        List<AssistedRound> rounds = user.journal().conversations(EntryKind.ASSISTED).latest(PAST).stream()
                .flatMap(talk -> AssistedRound.of(assisted, talk).stream())
                .limit(PAST_SHOWN)
                .toList();
        var view = new Start(
                exercise,
                assisted,
                app.toolchains().apply(assisted.about().language()).isPresent(),
                rounds.stream()
                        .limit(1)
                        .filter(it -> it.phase() != Phase.OVER && !isInFolder(it))
                        .map(AssistedRound::address)
                        .findFirst(),
                rounds.stream()
                        .filter(it -> it.phase() == Phase.OVER)
                        .map(it -> new Past(
                                it.address(),
                                AssistedDebrief.of(it).shared().result(),
                                app.results().moment(it.steps().getFirst().at())))
                        .toList());
        app.show(context, "assisted/start", exercise.name(), PageLayout.Section.PRACTICE, view);
    }

    private static boolean isInFolder(AssistedRound round) {
        return !round.begun("folder").isEmpty();
    }

    /// Starts a round. A mock round passes its id in the `round` query parameter.
    private void begin(Context context) {
        UserContext user = app.user(context);
        Exercise exercise = exercise(user, context);
        AssistedActions actions = moves(user, exercise, SubmissionId.next(app.now(), app.random()));
        String address = AssistedRound.address(actions.exercise(), actions.id());
        var item = new RoundPlan.Item(RoundType.ASSISTED, exercise.id(), exercise.minutes());
        String mock = Optional.ofNullable(context.queryParam("round"))
                .map(it -> app.rooms()
                        .apply(user.person())
                        .enter(it, item, address)
                        .text())
                .orElse("");
        actions.begin(mock, "", app.random());
        context.redirect(address, HttpStatus.SEE_OTHER);
    }

    private void show(Context context, boolean repair) {
        UserContext user = app.user(context);
        AssistedRound round = moves(user, context).round();
        String name = round.exercise().about().name();
        boolean repairing = repair && round.first(AssistedStep.Event.REOPENED).isPresent();
        if (round.phase() == Phase.WAITING) {
            app.show(context, "assisted/waiting", name, PageLayout.Section.PRACTICE, round);
        } else if (round.phase() == Phase.OVER && !repairing) {
            var view = new Over(
                    AssistedDebrief.of(round),
                    app.rooms().apply(user.person()).onward(round.begun("round")),
                    user.next(round.exercise().id()));
            app.show(context, "assisted/debrief", "Debrief: " + name, PageLayout.Section.PRACTICE, view);
        } else if (round.phase() == Phase.CODING && isInFolder(round)) {
            throw new HttpErrorException(
                    409,
                    "This round is in your editor",
                    "Its code is in " + round.begun("folder") + ". Continue with ./onsite assistant.");
        } else {
            app.understanding().prepare();
            var view = new AssistedRoomView(round, app.ownModel().get().map(LanguageModelClient::server), app.now());
            app.show(context, "assisted/room", name, PageLayout.Section.PRACTICE, view);
        }
    }

    /// Handles an action from the editor. Each one includes the current `code`, which is saved first.
    private void move(Context context) throws InterruptedException {
        UserContext user = app.user(context);
        AssistedActions actions = moves(user, context);
        save(actions, context);
        context.header("Code-Version", String.valueOf(actions.round().version()));
        String line = FormParams.field(context, "line");
        switch (context.pathParam("move")) {
            case "save" -> {
                context.status(HttpStatus.NO_CONTENT);
                return;
            }
            case "test" -> actions.test();
            case "ask" -> ask(actions, context);
            case "allow" -> allow(actions, context);
            case "apply" -> shown(actions, context).apply();
            case "copied" -> shown(actions, context).copied();
            case "discard" -> shown(actions, context).discard(line);
            case "another" -> shown(actions, context).anotherWay(line);
            case "undo" -> actions.undo();
            case "next" -> {
                if (FormParams.integer(context, "stage") == actions.round().stage()) {
                    actions.advance();
                }
            }
            case "stop" -> actions.stop();
            case "answer" -> answer(actions, context);
            case "replay" -> conclude(user, actions);
            case "repair" -> actions.reopen();
            default -> throw new HttpErrorException(404, "Not found", "A round has no such move.");
        }
        AssistedRound round = actions.round();
        boolean repairing = round.first(AssistedStep.Event.REOPENED).isPresent();
        context.redirect(round.address() + (repairing ? "/repair" : ""), HttpStatus.SEE_OTHER);
    }

    private synchronized void save(AssistedActions actions, Context context) {
        String code = context.formParam("code");
        if (code == null) {
            return;
        }
        AssistedRound round = actions.round();
        Map<String, String> files = EditorCode.files(code.replace("\r\n", "\n"));
        if (FormParams.integer(context, "version") != round.version()
                && !actions.exercise().own(files).equals(round.files())) {
            throw new HttpErrorException(
                    409,
                    "Changed elsewhere",
                    "This round's code has changed in another tab. Copy what you want to keep, then reload.");
        }
        actions.save(files);
    }

    /// Rejects the request unless the open proposal is the one that the candidate saw.
    private static AssistedActions shown(AssistedActions actions, Context context) {
        if (actions.open().made().number() != FormParams.integer(context, "offer")) {
            throw new HttpErrorException(409, "Too late", "Another proposal is open now. Reload the page.");
        }
        return actions;
    }

    private LanguageModelClient model() {
        return app.ownModel()
                .get()
                .orElseThrow(() -> new HttpErrorException(409, "No model", "Your language model is off. See Setup."));
    }

    private void allow(AssistedActions actions, Context context) {
        LanguageModelClient model = model();
        if (!FormParams.field(context, "address")
                .equals(model.server().address().toString())) {
            throw new HttpErrorException(409, "Another model", "Your model has changed. Reload the page.");
        }
        actions.allow(model);
    }

    private void ask(AssistedActions actions, Context context) {
        String typed = FormParams.field(context, "text");
        String file = FormParams.field(context, "file");
        Function<ScriptedAssistant, Reply> request;
        String text;
        switch (FormParams.field(context, "button")) {
            case "explain" -> {
                int cursor = FormParams.integer(context, "cursor");
                text = "Explain the code at line %s of %s".formatted(cursor, file);
                request = it -> it.explain(file, cursor);
            }
            case "fix" -> {
                text = RequestClassifier.FIX;
                request = ScriptedAssistant::fix;
            }
            case "test" -> {
                text = "Write a test";
                request = it -> it.forTask(Proposal.TEST);
            }
            default -> {
                text = typed;
                request = it -> it.to(typed, app.models().embedder());
            }
        }
        if (FormParams.field(context, "model").isEmpty()) {
            actions.ask(text, request);
        } else {
            actions.ask(text, model());
        }
    }

    private static void answer(AssistedActions actions, Context context) {
        if (actions.round().first(AssistedStep.Event.ANSWERED).isEmpty()) {
            actions.answer(
                    IntStream.range(0, actions.exercise().about().questions().size())
                            .mapToObj(i -> FormParams.field(context, "answer" + i))
                            .toList());
        }
    }

    private void conclude(UserContext user, AssistedActions actions) throws InterruptedException {
        synchronized (replaying.computeIfAbsent(actions.round().id(), _ -> new Object())) {
            actions.conclude(debrief -> app.rooms()
                    .apply(user.person())
                    .leave(
                            debrief.round().begun("round"),
                            debrief.round().address(),
                            new RoundItem.Result(
                                    debrief.points(), debrief.vote(), String.join(" ", debrief.headline()))));
        }
    }
}
