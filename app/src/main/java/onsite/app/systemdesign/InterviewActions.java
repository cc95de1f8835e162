package onsite.app.systemdesign;

import static onsite.app.systemdesign.Edits.text;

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
import onsite.app.desk.House;
import onsite.app.rounds.RoundItem;
import onsite.app.store.Done;
import onsite.app.store.OwnExercise;
import onsite.app.store.Turns;
import onsite.app.systemdesign.Edits.Edited;
import onsite.app.systemdesign.InterviewRoutes.Held;
import onsite.app.web.Forms;
import onsite.app.web.Refusal;
import onsite.coach.memory.Rating;
import onsite.coach.mock.Score;
import onsite.design.Act;
import onsite.design.DeepDive;
import onsite.design.Drawing;
import onsite.design.Interviewing;
import onsite.design.Interviewing.DiveRun;
import onsite.design.Marks;
import onsite.design.Outcome;
import onsite.design.ScaleDraw;
import onsite.design.Step;
import onsite.design.Trial;
import onsite.design.Walkthrough;
import onsite.exercise.ExerciseId;
import onsite.exercise.Identified;
import onsite.exercise.interview.Grade;

/// POST routes for the candidate's actions in a design interview.
final class InterviewActions {
    private static final int WORDS_MAX = 2_000;

    private final House house;
    private final InterviewRoutes routes;
    private final Turns simulations;

    private interface Action {
        /// @return the suffix of the redirect URL, such as `?at=feed`
        String act(Context context, Held held);
    }

    InterviewActions(House house, InterviewRoutes routes, Turns simulations) {
        this.house = house;
        this.routes = routes;
        this.simulations = simulations;
    }

    void addTo(RoutesConfig config, String path) {
        add(config, path + "/say", this::say);
        add(config, path + "/remark", (_, held) -> remark(held));
        add(config, path + "/estimate", this::estimate);
        add(config, path + "/draw", (context, held) -> draw(held, text(context, "text")));
        add(config, path + "/note", this::note);
        add(config, path + "/part", (context, held) -> edit(held, old -> Edits.add(context, old, true)));
        add(config, path + "/edit", (context, held) -> edit(held, old -> Edits.change(context, old)));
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
            Held held = routes.held(house.visit(context), context);
            String rest = held.now().isOver() ? "" : action.act(context, held);
            context.redirect(held.address() + rest, HttpStatus.SEE_OTHER);
        });
    }

    private String say(Context context, Held held) {
        String text = Forms.text(context, "text", WORDS_MAX);
        routes.add(held, Act.Kind.SAY, Understood.fields(house.understanding(), text, held.now()));
        return "";
    }

    private String remark(Held held) {
        new ModelTurns(house, held).reply();
        return "";
    }

    private String estimate(Context context, Held held) {
        String id = Forms.text(context, "id", 40);
        String text = text(context, "text");
        if (!text.equals(held.now().estimates().getOrDefault(id, ""))) {
            routes.add(held, Act.Kind.ESTIMATE, Map.of("id", id, "text", text));
        }
        return "";
    }

    private String draw(Held held, String text) {
        if (!text.equals(held.now().drawing())) {
            routes.add(held, Act.Kind.DRAW, Map.of("text", text));
        }
        return "";
    }

    private String note(Context context, Held held) {
        routes.add(held, Act.Kind.NOTE, Map.of("api", text(context, "api"), "data", text(context, "data")));
        return "";
    }

    private String edit(Held held, Function<String, Edited> edit) {
        Edited edited;
        try {
            edited = edit.apply(held.now().drawing());
        } catch (IllegalArgumentException e) {
            throw new Refusal(422, "Not changed", String.valueOf(e.getMessage()));
        }
        draw(held, edited.text());
        return edited.at().isEmpty() ? "" : "?at=" + URLEncoder.encode(edited.at(), StandardCharsets.UTF_8);
    }

    /// Restores the drawing before the last change. Doing it twice restores the change.
    private String undo(Held held) {
        List<String> drawings = held.talk().said().stream()
                .filter(said -> Act.Kind.DRAW.id().equals(said.fields().get(Act.KIND)))
                .map(said -> said.fields().getOrDefault("text", ""))
                .toList();
        String first = held.talk().said().getFirst().fields().getOrDefault("drawing", "");
        return drawings.isEmpty() ? "" : draw(held, drawings.size() == 1 ? first : drawings.get(drawings.size() - 2));
    }

    /// Records a walkthrough answer. A second click, or one in a stale tab, is ignored.
    private String choose(Context context, Held held) {
        String id = Forms.text(context, "id", 80);
        String text = Forms.text(context, "text", WORDS_MAX);
        Walkthrough walk = held.now().walkthrough();
        Optional<Walkthrough.Question> open =
                walk.open().filter(it -> it.id().equals(id) && held.now().step() == Step.DEEP_DIVE);
        if (open.isEmpty()) {
            return "";
        }
        if (!text.equals(Walkthrough.UNSURE) && !walk.choices(open.get()).contains(text)) {
            throw new Refusal(422, "No such answer", "Choose one of the answers on the page.");
        }
        String right = text.equals(open.get().right()) ? "yes" : "";
        routes.add(held, Act.Kind.CHOOSE, Map.of("id", id, "text", text, "right", right));
        return "";
    }

    private String next(Held held) {
        routes.add(held, Act.Kind.NEXT, Map.of());
        return "";
    }

    /// Moves to another step. An invalid design stays in the editor, which shows the errors.
    private String go(Context context, Held held) {
        Step step = Identified.of(Step.class, Forms.text(context, "step", 20))
                .orElseThrow(() -> new Refusal(422, "No such step", "Choose a step."));
        Optional<Held> ready = step == Step.DEEP_DIVE && held.now().step() == Step.DESIGN
                ? run(held, Optional.empty(), Map.of())
                : Optional.of(held);
        ready.ifPresent(now -> routes.add(now, Act.Kind.GO, Map.of("step", step.id())));
        return "";
    }

    /// Simulates the deep dive's event on the candidate's design, and records their predictions.
    private String run(Context context, Held held) {
        DeepDive dive = held.now()
                .current()
                .filter(each -> each.event().isPresent())
                .orElseThrow(() -> new Refusal(422, "Nothing to run", "This question has no run."));
        var fields = new HashMap<String, String>();
        for (DeepDive.Prediction each : dive.predict()) {
            fields.put(each.measure().id(), text(context, each.measure().id()).strip());
        }
        if (run(held, Optional.of(dive), fields).isEmpty()) {
            routes.add(held, Act.Kind.GO, Map.of("step", Step.DESIGN.id()));
        }
        return "";
    }

    /// @return empty if the design is invalid
    private Optional<Held> run(Held held, Optional<DeepDive> dive, Map<String, String> predicted) {
        Interviewing now = held.now();
        Optional<Drawing> drawn = now.drawn((_, _) -> {});
        if (drawn.isEmpty()) {
            return Optional.empty();
        }
        Drawing drawing = drawn.get();
        var trial = new Trial(now.interview(), now.scale(), drawing);
        Outcome outcome = simulations.inTurn(() -> dive.map(trial::run).orElseGet(trial::peak));
        var fields = new HashMap<>(predicted);
        fields.put("dive", dive.map(DeepDive::id).orElse(""));
        fields.put("outcome", InterviewRoutes.json(outcome));
        fields.put(DiveRun.UNMET, drawing.hint(dive));
        return Optional.of(routes.add(held, Act.Kind.RUN, fields));
    }

    /// Measures an interview that ended without a measurement.
    Held measured(Held held) {
        return end(held, measure(held));
    }

    /// Simulates the final design, which takes seconds.
    private Map<String, String> measure(Held held) {
        var fields = new HashMap<String, String>();
        simulations
                .inTurn(held.now()::measure)
                .forEach((key, outcome) -> fields.put(key, InterviewRoutes.json(outcome)));
        return fields;
    }

    private Held end(Held held, Map<String, String> measurement) {
        Held measured = routes.add(held, Act.Kind.MEASURE, measurement);
        String points = String.valueOf(Marks.of(measured.now()).points());
        return routes.add(measured, Act.Kind.END, Map.of(InterviewRoutes.POINTS, points));
    }

    private String finish(Held held) {
        Map<String, String> measurement = measure(held);
        InterviewRoutes.log(held.visit()).finish(held.talk(), () -> score(end(held, measurement)));
        return "";
    }

    /// The interview counts as practice unless there's too little to grade.
    private void score(Held held) {
        Interviewing over = held.now();
        Marks marks = Marks.of(over);
        routes.rooms(held.visit())
                .leave(
                        over.round(),
                        held.address(),
                        new RoundItem.Result(marks.points(), marks.vote(), String.join(" ", marks.headline())));
        if (marks.vote().isPresent()) {
            long minutes = Math.clamp(over.used(house.now()).toMinutes(), 1, OwnExercise.MINUTES_MAX);
            held.visit()
                    .journal()
                    .done()
                    .add(Done.rated(
                            new ExerciseId(SystemDesignType.KIND, over.interview().slug()),
                            rating(marks),
                            Duration.ofMinutes(minutes),
                            house.now()));
        }
    }

    private static Rating rating(Marks marks) {
        return switch (Score.vote(marks.points(), true)) {
            case STRONG_YES -> Rating.EASY;
            case YES -> Rating.GOOD;
            case NO, STRONG_NO -> 2 * marks.points() >= Score.MOST ? Rating.HARD : Rating.AGAIN;
        };
    }

    private void guess(Context context) {
        Held held = routes.held(house.visit(context), context);
        Grade guess = Grade.of(text(context, "guess"))
                .orElseThrow(() -> new Refusal(422, "No such grade", "Choose one of the four grades."));
        if (held.now().isOver() && held.now().written("guess").isEmpty()) {
            routes.reveal(routes.add(held, Act.Kind.GUESS, Map.of("guess", guess.id())));
        }
        context.redirect(held.address(), HttpStatus.SEE_OTHER);
    }

    /// Starts a repair session with an interview's design and numbers, at the deep dive that it failed.
    private void fix(Context context) {
        Held held = routes.held(house.visit(context), context);
        Interviewing over = held.now();
        routes.open(
                held.visit(),
                context,
                over.interview(),
                _ -> Map.of(
                        "level", over.level().id(),
                        "numbers", ScaleDraw.text(over.scale()),
                        "drawing", over.drawing().isBlank() ? "components: {}\n" : over.drawing(),
                        "dive", text(context, "dive")));
    }
}
