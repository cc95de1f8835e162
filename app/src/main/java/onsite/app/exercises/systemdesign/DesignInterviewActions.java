package onsite.app.exercises.systemdesign;

import static onsite.app.platform.drawing.DiagramFormEdits.text;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.drawing.DiagramFormEdits;
import onsite.app.platform.drawing.DiagramFormEdits.Edited;
import onsite.app.platform.lifecycle.Session;
import onsite.app.platform.lifecycle.SessionRunner;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.exercise.KebabCaseEnum;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.ScaleRandomizer;
import onsite.systemdesign.WalkthroughQuiz;
import onsite.systemdesign.routes.Evidence;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignEvent.Trial;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;
import onsite.systemdesign.session.Observation;

/// POST routes for the candidate's actions in a design interview.
record DesignInterviewActions(AppContext app) {
    private static final int WORDS_MAX = 2_000;

    void addTo(RoutesConfig routes, SessionRunner<DesignEvent, DesignSession> runner) {
        runner.post(routes, "/estimate", DesignInterviewActions::estimate);
        runner.post(routes, "/draw", (context, session) -> draw(session, text(context, "text")));
        runner.post(routes, "/note", DesignInterviewActions::note);
        runner.postWithQuery(
                routes, "/part", (context, session) -> edit(session, old -> DiagramFormEdits.add(context, old, true)));
        runner.postWithQuery(
                routes,
                "/edit",
                (context, session) -> edit(session, old -> DiagramFormEdits.change(context, old, true)));
        runner.post(routes, "/undo", (_, session) -> undo(session));
        runner.post(routes, "/go", this::go);
        routes.post(runner.path("/choose"), context -> choose(context, runner.load(context)));
        runner.post(routes, "/run", this::run);
        runner.post(
                routes,
                "/confirm",
                (context, session) -> session.state()
                        .review()
                        .pending()
                        .ifPresent(trial -> DesignTrials.of(context).start(session, trial)));
        runner.post(routes, "/hint", DesignInterviewActions::hint);
        runner.post(routes, "/next", (_, session) -> session.append(new DesignEvent.Next()));
        runner.post(
                routes, "/end", (context, session) -> DesignTrials.of(context).start(session, Trial.FINAL));
        routes.post(runner.path("/fix"), context -> fix(context, runner.load(context)));
    }

    /// For a repair, which has no round. The field `given` counts the hints that the page showed.
    private static void hint(Context context, Session<DesignEvent, DesignSession> session) {
        var conversation = new DesignConversation(session);
        if (FormParams.field(context, "given").equals(String.valueOf(conversation.hintsGiven()))) {
            conversation.giveHint();
        }
    }

    /// A field that the form leaves out keeps its text.
    private static void note(Context context, Session<DesignEvent, DesignSession> session) {
        Map<String, String> texts = new HashMap<>();
        for (String field : List.of(DesignDrafts.API, DesignDrafts.DATA)) {
            if (context.formParam(field) != null) {
                texts.put(field, text(context, field));
            }
        }
        new DesignDrafts(session).write(texts);
    }

    private static void estimate(Context context, Session<DesignEvent, DesignSession> session) {
        new DesignDrafts(session).writeEstimate(FormParams.text(context, "id", 40), text(context, "text"));
    }

    private static void draw(Session<DesignEvent, DesignSession> session, String text) {
        new DesignDrafts(session).write(Map.of(DesignDrafts.BOARD, text));
    }

    private static String edit(Session<DesignEvent, DesignSession> session, Function<String, Edited> edit) {
        Edited edited;
        try {
            edited = edit.apply(session.state().board());
        } catch (IllegalArgumentException e) {
            throw Refusals.invalid("Not changed", String.valueOf(e.getMessage()));
        }
        draw(session, edited.text());
        return edited.at().isEmpty() ? "" : "?at=" + URLEncoder.encode(edited.at(), StandardCharsets.UTF_8);
    }

    /// Restores the drawing before the last change. Doing it twice restores the change.
    private static void undo(Session<DesignEvent, DesignSession> session) {
        List<String> drawings = session.recordDrafts().events().stream()
                .flatMap(each -> switch (each.event()) {
                    case DesignEvent.Begin begin -> Stream.of(begin.drawing());
                    case DesignEvent.Draw draw -> Stream.of(draw.text());
                    default -> Stream.empty();
                })
                .toList();
        if (drawings.size() >= 2) {
            draw(session, drawings.get(drawings.size() - 2));
        }
    }

    /// Records the answer to a multiple-choice question. A second click, or one in a stale tab, is ignored.
    /// Practice stays open after the interview.
    private static void choose(Context context, Session<DesignEvent, DesignSession> session) {
        DesignSession now = session.state();
        choose(context, session, now.practice());
        context.redirect(
                session.address() + (now.needsReader() && now.isOver() ? "#practice" : ""), HttpStatus.SEE_OTHER);
    }

    private static void choose(Context context, Session<DesignEvent, DesignSession> session, WalkthroughQuiz quiz) {
        String id = FormParams.text(context, "id", 80);
        String text = FormParams.text(context, "text", WORDS_MAX);
        quiz.open().filter(it -> it.id().equals(id)).ifPresent(open -> {
            if (!text.equals(WalkthroughQuiz.UNSURE) && !quiz.choices(open).contains(text)) {
                throw Refusals.invalid("No such answer", "Choose one of the answers on the page.");
            }
            session.append(new DesignEvent.Choose(id, text, text.equals(open.right())));
        });
    }

    /// Moves to another step.
    private void go(Context context, Session<DesignEvent, DesignSession> session) {
        DesignPhase step = KebabCaseEnum.of(DesignPhase.class, FormParams.text(context, "step", 20))
                .orElseThrow(() -> Refusals.invalid("No such step", "Choose a step."));
        if (step == DesignPhase.DEEP_DIVE && session.state().step() == DesignPhase.DESIGN) {
            DesignTrials.of(context).start(session, Trial.PEAK);
        } else {
            session.append(new DesignEvent.Go(step));
        }
    }

    /// Records the candidate's predictions, and simulates the deep dive's event on their design.
    private void run(Context context, Session<DesignEvent, DesignSession> session) {
        DeepDiveQuestion dive = session.state()
                .current()
                .filter(each -> each.event().isPresent())
                .orElseThrow(() -> Refusals.invalid("Nothing to run", "This question has no simulation to run."));
        Map<String, String> noted = session.state().observations().predicted(dive);
        List<DesignEvent> predictions = new ArrayList<>();
        for (DeepDiveQuestion.Prediction each : dive.predict()) {
            String measure = each.measure().id();
            String typed = text(context, measure).strip();
            if (context.formParam(measure) != null && !typed.equals(noted.getOrDefault(measure, ""))) {
                predictions.add(new DesignEvent.Observe(
                        new Observation.Prediction(dive.id(), measure, typed, Evidence.ENTERED)));
            }
        }
        DesignTrials.of(context).start(predictions.isEmpty() ? session : session.appendAll(predictions), Trial.FAULT);
    }

    /// Starts a repair session with an interview's design and numbers, at the deep dive that it failed.
    private void fix(Context context, Session<DesignEvent, DesignSession> session) {
        DesignSession over = session.state();
        if (!over.isSimulated()) {
            throw Refusals.invalid("Nothing to fix", "This design isn't simulated. Start another interview instead.");
        }
        var begin = new DesignEvent.Begin(
                over.interview().slug().text(),
                Optional.of(over.level()),
                ScaleRandomizer.text(over.scale()),
                "",
                false,
                "",
                over.drawing().isBlank() ? "components: {}\n" : over.board(),
                text(context, "dive"),
                false);
        var repair = session.store()
                .begin(
                        app.newId(),
                        Stream.concat(Stream.of(begin), over.design().eventsForRepair().stream())
                                .toList());
        context.redirect(repair.address(), HttpStatus.SEE_OTHER);
    }
}
