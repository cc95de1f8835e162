package onsite.app.systemdesign;

import static onsite.app.systemdesign.DiagramFormEdits.text;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.context.AppContext;
import onsite.app.rounds.RoundItem;
import onsite.app.store.OwnExercise;
import onsite.app.store.PracticeEntry;
import onsite.app.store.SerialRunner;
import onsite.app.systemdesign.DesignInterviewRoutes.LoadedInterview;
import onsite.app.systemdesign.DiagramFormEdits.Edited;
import onsite.app.web.FormParams;
import onsite.app.web.HttpErrorException;
import onsite.coach.memory.Rating;
import onsite.coach.mock.Scorecard;
import onsite.design.CandidateAction;
import onsite.design.CandidateDesign;
import onsite.design.DeepDive;
import onsite.design.DesignPhase;
import onsite.design.DesignScorecard;
import onsite.design.DesignSession;
import onsite.design.DesignSession.DiveRun;
import onsite.design.DesignSimulator;
import onsite.design.ScaleRandomizer;
import onsite.design.SimulationOutcome;
import onsite.design.WalkthroughQuiz;
import onsite.exercise.ExerciseId;
import onsite.exercise.Identified;
import onsite.exercise.interview.Grade;

/// POST routes for the candidate's actions in a design interview.
final class DesignInterviewActions {
    private static final int WORDS_MAX = 2_000;

    private final AppContext app;
    private final DesignInterviewRoutes routes;
    private final SerialRunner simulations;

    private interface Action {
        /// @return the suffix of the redirect URL, such as `?at=feed`
        String act(Context context, LoadedInterview held);
    }

    DesignInterviewActions(AppContext app, DesignInterviewRoutes routes, SerialRunner simulations) {
        this.app = app;
        this.routes = routes;
        this.simulations = simulations;
    }

    void addTo(RoutesConfig config, String path) {
        add(config, path + "/say", this::say);
        add(config, path + "/remark", (_, held) -> remark(held));
        add(config, path + "/estimate", this::estimate);
        add(config, path + "/draw", (context, held) -> draw(held, text(context, "text")));
        add(config, path + "/note", this::note);
        add(config, path + "/part", (context, held) -> edit(held, old -> DiagramFormEdits.add(context, old, true)));
        add(config, path + "/edit", (context, held) -> edit(held, old -> DiagramFormEdits.change(context, old)));
        add(config, path + "/undo", (_, held) -> undo(held));
        add(config, path + "/go", this::go);
        add(config, path + "/choose", this::choose);
        add(config, path + "/run", this::run);
        add(config, path + "/next", (_, held) -> next(held));
        add(config, path + "/end", (_, held) -> finish(held));
        config.post(path + "/guess", this::guess);
        config.post(path + "/fix", this::fix);
    }

    private void add(RoutesConfig config, String path, Action action) {
        config.post(path, context -> {
            LoadedInterview held = routes.held(app.user(context), context);
            String rest = held.now().isOver() ? "" : action.act(context, held);
            context.redirect(held.address() + rest, HttpStatus.SEE_OTHER);
        });
    }

    private String say(Context context, LoadedInterview held) {
        String text = FormParams.text(context, "text", WORDS_MAX);
        routes.add(held, CandidateAction.Kind.SAY, DesignMessageMatcher.fields(app.understanding(), text, held.now()));
        return "";
    }

    private String remark(LoadedInterview held) {
        new DesignModelInterviewer(app, held).reply();
        return "";
    }

    private String estimate(Context context, LoadedInterview held) {
        String id = FormParams.text(context, "id", 40);
        String text = text(context, "text");
        if (!text.equals(held.now().estimates().getOrDefault(id, ""))) {
            routes.add(held, CandidateAction.Kind.ESTIMATE, Map.of("id", id, "text", text));
        }
        return "";
    }

    private String draw(LoadedInterview held, String text) {
        if (!text.equals(held.now().drawing())) {
            routes.add(held, CandidateAction.Kind.DRAW, Map.of("text", text));
        }
        return "";
    }

    private String note(Context context, LoadedInterview held) {
        routes.add(held, CandidateAction.Kind.NOTE, Map.of("api", text(context, "api"), "data", text(context, "data")));
        return "";
    }

    private String edit(LoadedInterview held, Function<String, Edited> edit) {
        Edited edited;
        try {
            edited = edit.apply(held.now().drawing());
        } catch (IllegalArgumentException e) {
            throw new HttpErrorException(422, "Not changed", String.valueOf(e.getMessage()));
        }
        draw(held, edited.text());
        return edited.at().isEmpty() ? "" : "?at=" + URLEncoder.encode(edited.at(), StandardCharsets.UTF_8);
    }

    /// Restores the drawing before the last change. Doing it twice restores the change.
    private String undo(LoadedInterview held) {
        List<String> drawings = held.talk().said().stream()
                .filter(said ->
                        CandidateAction.Kind.DRAW.id().equals(said.fields().get(CandidateAction.KIND)))
                .map(said -> said.fields().getOrDefault("text", ""))
                .toList();
        String first = held.talk().said().getFirst().fields().getOrDefault("drawing", "");
        return drawings.isEmpty() ? "" : draw(held, drawings.size() == 1 ? first : drawings.get(drawings.size() - 2));
    }

    /// Records a walkthrough answer. A second click, or one in a stale tab, is ignored.
    private String choose(Context context, LoadedInterview held) {
        String id = FormParams.text(context, "id", 80);
        String text = FormParams.text(context, "text", WORDS_MAX);
        WalkthroughQuiz walk = held.now().walkthrough();
        Optional<WalkthroughQuiz.Question> open =
                walk.open().filter(it -> it.id().equals(id) && held.now().step() == DesignPhase.DEEP_DIVE);
        if (open.isEmpty()) {
            return "";
        }
        if (!text.equals(WalkthroughQuiz.UNSURE) && !walk.choices(open.get()).contains(text)) {
            throw new HttpErrorException(422, "No such answer", "Choose one of the answers on the page.");
        }
        String right = text.equals(open.get().right()) ? "yes" : "";
        routes.add(held, CandidateAction.Kind.CHOOSE, Map.of("id", id, "text", text, "right", right));
        return "";
    }

    private String next(LoadedInterview held) {
        routes.add(held, CandidateAction.Kind.NEXT, Map.of());
        return "";
    }

    /// Moves to another step. An invalid design stays in the editor, which shows the errors.
    private String go(Context context, LoadedInterview held) {
        DesignPhase step = Identified.of(DesignPhase.class, FormParams.text(context, "step", 20))
                .orElseThrow(() -> new HttpErrorException(422, "No such step", "Choose a step."));
        Optional<LoadedInterview> ready =
                step == DesignPhase.DEEP_DIVE && held.now().step() == DesignPhase.DESIGN
                        ? run(held, Optional.empty(), Map.of())
                        : Optional.of(held);
        ready.ifPresent(now -> routes.add(now, CandidateAction.Kind.GO, Map.of("step", step.id())));
        return "";
    }

    /// Simulates the deep dive's event on the candidate's design, and records their predictions.
    private String run(Context context, LoadedInterview held) {
        DeepDive dive = held.now()
                .current()
                .filter(each -> each.event().isPresent())
                .orElseThrow(() -> new HttpErrorException(422, "Nothing to run", "This question has no run."));
        var fields = new HashMap<String, String>();
        for (DeepDive.Prediction each : dive.predict()) {
            fields.put(each.measure().id(), text(context, each.measure().id()).strip());
        }
        if (run(held, Optional.of(dive), fields).isEmpty()) {
            routes.add(held, CandidateAction.Kind.GO, Map.of("step", DesignPhase.DESIGN.id()));
        }
        return "";
    }

    /// @return empty if the design is invalid
    private Optional<LoadedInterview> run(
            LoadedInterview held, Optional<DeepDive> dive, Map<String, String> predicted) {
        DesignSession now = held.now();
        Optional<CandidateDesign> drawn = now.drawn((_, _) -> {});
        if (drawn.isEmpty()) {
            return Optional.empty();
        }
        CandidateDesign drawing = drawn.get();
        var trial = new DesignSimulator(now.interview(), now.scale(), drawing);
        SimulationOutcome outcome =
                simulations.inTurn(() -> dive.map(trial::run).orElseGet(trial::peak));
        var fields = new HashMap<>(predicted);
        fields.put("dive", dive.map(DeepDive::id).orElse(""));
        fields.put("outcome", DesignInterviewRoutes.json(outcome));
        fields.put(DiveRun.UNMET, drawing.hint(dive));
        return Optional.of(routes.add(held, CandidateAction.Kind.RUN, fields));
    }

    /// Measures an interview that ended without a measurement.
    LoadedInterview measured(LoadedInterview held) {
        return end(held, measure(held));
    }

    /// Simulates the final design, which takes seconds.
    private Map<String, String> measure(LoadedInterview held) {
        var fields = new HashMap<String, String>();
        simulations
                .inTurn(held.now()::measure)
                .forEach((key, outcome) -> fields.put(key, DesignInterviewRoutes.json(outcome)));
        return fields;
    }

    private LoadedInterview end(LoadedInterview held, Map<String, String> measurement) {
        LoadedInterview measured = routes.add(held, CandidateAction.Kind.MEASURE, measurement);
        String points = String.valueOf(DesignScorecard.of(measured.now()).points());
        return routes.add(measured, CandidateAction.Kind.END, Map.of(DesignInterviewRoutes.POINTS, points));
    }

    private String finish(LoadedInterview held) {
        Map<String, String> measurement = measure(held);
        DesignInterviewRoutes.log(held.user()).finish(held.talk(), () -> score(end(held, measurement)));
        return "";
    }

    /// The interview counts as practice unless there's too little to grade.
    private void score(LoadedInterview held) {
        DesignSession over = held.now();
        DesignScorecard marks = DesignScorecard.of(over);
        routes.rooms(held.user())
                .leave(
                        over.round(),
                        held.address(),
                        new RoundItem.Result(marks.points(), marks.vote(), String.join(" ", marks.headline())));
        if (marks.vote().isPresent()) {
            long minutes = Math.clamp(over.used(app.now()).toMinutes(), 1, OwnExercise.MINUTES_MAX);
            held.user()
                    .journal()
                    .done()
                    .add(PracticeEntry.rated(
                            new ExerciseId(
                                    SystemDesignType.KIND, over.interview().slug()),
                            rating(marks),
                            Duration.ofMinutes(minutes),
                            app.now()));
        }
    }

    private static Rating rating(DesignScorecard marks) {
        return switch (Scorecard.vote(marks.points(), true)) {
            case STRONG_YES -> Rating.EASY;
            case YES -> Rating.GOOD;
            case NO, STRONG_NO -> 2 * marks.points() >= Scorecard.MOST ? Rating.HARD : Rating.AGAIN;
        };
    }

    private void guess(Context context) {
        LoadedInterview held = routes.held(app.user(context), context);
        Grade guess = Grade.of(text(context, "guess"))
                .orElseThrow(() -> new HttpErrorException(422, "No such grade", "Choose one of the four grades."));
        if (held.now().isOver() && held.now().written("guess").isEmpty()) {
            routes.reveal(routes.add(held, CandidateAction.Kind.GUESS, Map.of("guess", guess.id())));
        }
        context.redirect(held.address(), HttpStatus.SEE_OTHER);
    }

    /// Starts a repair session with an interview's design and numbers, at the deep dive that it failed.
    private void fix(Context context) {
        LoadedInterview held = routes.held(app.user(context), context);
        DesignSession over = held.now();
        routes.open(
                held.user(),
                context,
                over.interview(),
                _ -> Map.of(
                        "level", over.level().id(),
                        "numbers", ScaleRandomizer.text(over.scale()),
                        "drawing", over.drawing().isBlank() ? "components: {}\n" : over.drawing(),
                        "dive", text(context, "dive")));
    }
}
