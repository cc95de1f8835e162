package onsite.app.exercises.assisted;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import onsite.app.exercises.assisted.ScriptedAssistant.Reply;
import onsite.app.platform.answers.DebriefParts;
import onsite.app.platform.answers.DebriefView;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.PerPersonCache;
import onsite.app.platform.context.RoundPanel;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.editor.ChangedLines;
import onsite.app.platform.html.Html;
import onsite.app.platform.lifecycle.Session;
import onsite.app.platform.lifecycle.SessionRunner;
import onsite.app.platform.lifecycle.SessionStartView;
import onsite.app.platform.lifecycle.SessionStore;
import onsite.app.platform.lifecycle.SessionType;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.ProposedEdit;
import onsite.codebase.assisted.round.AssistedEvent;
import onsite.codebase.assisted.round.AssistedRound;
import onsite.codebase.assisted.round.AssistedRound.Phase;
import onsite.codebase.assisted.round.AssistedStep;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;

/// Starts an assisted round, shows its editor and its debrief, and handles the editor's requests.
public final class AssistedSessionType implements SessionType<AssistedEvent, AssistedRound> {
    private final AppContext app;
    private final Function<Slug, AssistedExercise> exercises;

    /// Makes a save and its version check one step.
    private final PerPersonCache<Object> saving = new PerPersonCache<>(_ -> new Object());

    /// Lets one of a person's requests run hidden tests at a time.
    private final PerPersonCache<Object> replaying = new PerPersonCache<>(_ -> new Object());

    public record Start(SessionStartView<AssistedRound> start, AssistedExercise assisted, boolean installed) {}

    public record Waiting(String name, String address) {}

    /// @param onward the URL at which the mock round continues
    public record Over(
            AssistedDebrief debrief,
            DebriefView shared,
            Html help,
            Optional<DebriefParts> parts,
            String address,
            Optional<String> onward,
            Optional<Recommendation> next) {}

    AssistedSessionType(AppContext app, Function<Slug, AssistedExercise> exercises) {
        this.app = app;
        this.exercises = exercises;
    }

    @Override
    public SessionStore.Format<AssistedEvent, AssistedRound> format(ExerciseInfo exercise) {
        return AssistedActions.format(exercises.apply(exercise.id().slug()));
    }

    @Override
    public void addActions(RoutesConfig routes, SessionRunner<AssistedEvent, AssistedRound> runner) {
        routes.get(runner.path("/repair"), context -> {
            Session<AssistedEvent, AssistedRound> session = runner.load(context);
            if (session.state().first(AssistedEvent.Reopened.class).isPresent()) {
                showRoom(context, app.user(context), session);
            } else {
                runner.show(context);
            }
        });
        routes.post(runner.path("/{move}"), context -> move(context, runner.load(context)));
    }

    @Override
    public Function<String, List<AssistedEvent>> begin(
            Context request,
            UserContext user,
            ExerciseInfo exercise,
            SessionStore<AssistedEvent, AssistedRound> sessions) {
        return round -> AssistedActions.begin(
                exercises.apply(exercise.id().slug()), app.random().nextLong(), round, "");
    }

    @Override
    public StartPage<AssistedRound> startPage() {
        return new StartPage<>("exercises/assisted/start", over -> over.score().result(), (_, start) -> {
            AssistedExercise assisted = exercises.apply(start.exercise().id().slug());
            return new Start(
                    start,
                    assisted,
                    app.toolchains().apply(assisted.about().language()).isPresent());
        });
    }

    @Override
    public void showRoom(Context request, UserContext user, Session<AssistedEvent, AssistedRound> session) {
        AssistedRound round = session.state();
        String name = round.exercise().about().name();
        if (round.phase() == Phase.WAITING) {
            var page = new Waiting(name, session.address());
            app.show(request, "exercises/assisted/waiting", name, Section.PRACTICE, page);
        } else if (round.phase() == Phase.CODING && round.isInFolder()) {
            throw Refusals.conflict(
                    "This round is in your editor",
                    "Its code is in " + round.began().folder() + ". Continue with ./onsite assistant.");
        } else {
            app.understanding().prepare();
            Optional<RoundPanel> panel = round.phase() == Phase.CODING
                    ? app.roundPanel(
                            request, round.mockRound(), round.exercise().id())
                    : Optional.empty();
            var view = new AssistedRoomView(
                    session.address(), round, app.model(request).server(), app.now(), panel);
            app.show(request, "exercises/assisted/room", name, Section.PRACTICE, view);
        }
    }

    @Override
    public void showDebrief(
            Context request, UserContext user, Session<AssistedEvent, AssistedRound> session, Optional<String> onward) {
        AssistedExercise exercise = session.state().exercise();
        String mockRound = session.state().mockRound();
        var debrief = AssistedDebrief.of(session.state(), session.score());
        Optional<DebriefParts> parts = app.panels().debrief(app, user, mockRound);
        var view = new Over(
                debrief,
                debrief.shared(),
                app.panels().help(app, user, mockRound),
                parts,
                session.address(),
                onward,
                parts.map(DebriefParts::next).orElseGet(() -> user.next(exercise.id())));
        app.show(
                request,
                "exercises/assisted/debrief",
                "Debrief: " + exercise.about().name(),
                Section.PRACTICE,
                view);
    }

    @Override
    public Optional<Workspace> workspace(Session<AssistedEvent, AssistedRound> session) {
        AssistedRound round = session.state();
        List<Instant> stageChanges = new ArrayList<>();
        for (AssistedStep step : round.steps()) {
            if (step.stage() > stageChanges.size() + 1) {
                stageChanges.add(step.at());
            }
        }
        return Optional.of(new Workspace.InSession(
                stageChanges,
                round.exercise().stages(),
                ChangedLines.between(round.exercise().starter(), round.files()),
                Optional.of(round.steps().getLast().at()),
                _ -> stopCoding(session)));
    }

    /// Its two questions follow.
    private static void stopCoding(Session<AssistedEvent, AssistedRound> session) {
        if (session.state().phase() == Phase.CODING) {
            session.append(new AssistedEvent.Stopped());
        }
    }

    /// Handles an action from the editor. Each one includes the current `code`, which is saved first.
    private void move(Context context, Session<AssistedEvent, AssistedRound> session) throws InterruptedException {
        AssistedExercise exercise = session.state().exercise();
        var grader = (AssistedGrader) app.submissions().grader(exercise.id());
        var actions = new AssistedActions(session.store(), session.id(), exercise, grader.programRunner());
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
            case "replay" -> conclude(actions, context);
            case "repair" -> actions.reopen();
            default -> throw Refusals.notFound("Not found", "That action doesn't exist in an assisted round.");
        }
        boolean repairing = actions.round().first(AssistedEvent.Reopened.class).isPresent();
        context.redirect(session.address() + (repairing ? "/repair" : ""), HttpStatus.SEE_OTHER);
    }

    private void save(AssistedActions actions, Context context) {
        synchronized (saving.of(app.user(context))) {
            saveIfCurrent(actions, context);
        }
    }

    private void saveIfCurrent(AssistedActions actions, Context context) {
        String code = context.formParam("code");
        if (code == null) {
            return;
        }
        AssistedRound round = actions.round();
        Map<String, String> files = InitialEditorCode.files(code.replace("\r\n", "\n"));
        if (FormParams.integer(context, "version") != round.version()
                && !actions.exercise().own(files).equals(round.files())) {
            throw Refusals.conflict(
                    "Changed elsewhere",
                    "This round's code has changed in another tab. Copy what you want to keep, then reload.");
        }
        actions.save(files);
    }

    /// Rejects the request unless the open proposal is the one that the candidate saw.
    private static AssistedActions shown(AssistedActions actions, Context context) {
        if (actions.open().made().number() != FormParams.integer(context, "offer")) {
            throw Refusals.conflict("Too late", "Another proposal is open now. Reload the page.");
        }
        return actions;
    }

    private LanguageModelClient model(AssistedActions actions, Context context) {
        return app.model(context)
                .clientAfterYes(RoundState.subject(actions.round().mockRound()))
                .orElseThrow(() -> Refusals.conflict("No model", "Your language model is off. See Setup."));
    }

    private void allow(AssistedActions actions, Context context) {
        LanguageModelClient model = model(actions, context);
        // The page only has the digest, because a group's address isn't for its members.
        if (!FormParams.field(context, "address").equals(model.server().serverDigest())) {
            throw Refusals.conflict("Another model", "Your model has changed. Reload the page.");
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
                text = AssistantRequestClassifier.FIX;
                request = ScriptedAssistant::fix;
            }
            case "test" -> {
                text = "Write a test";
                request = it -> it.forTask(ProposedEdit.TEST);
            }
            default -> {
                text = typed;
                request = it -> it.to(typed, app.models().embedder());
            }
        }
        if (FormParams.field(context, "model").isEmpty()) {
            actions.ask(text, request);
        } else {
            actions.ask(text, model(actions, context));
        }
    }

    private static void answer(AssistedActions actions, Context context) {
        if (actions.round().first(AssistedEvent.Answered.class).isEmpty()) {
            actions.answer(
                    IntStream.range(0, actions.exercise().about().questions().size())
                            .mapToObj(i -> FormParams.field(context, "answer" + i))
                            .toList());
        }
    }

    private void conclude(AssistedActions actions, Context context) throws InterruptedException {
        synchronized (replaying.of(app.user(context))) {
            actions.conclude();
        }
    }
}
