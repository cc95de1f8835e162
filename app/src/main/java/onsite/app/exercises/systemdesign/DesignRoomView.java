package onsite.app.exercises.systemdesign;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.session.Session;
import onsite.app.platform.web.PageDraft;
import onsite.coach.session.TimedEvent;
import onsite.exercise.interview.RoundOutline;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Evidence;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Observation;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.estimates.CalculationStep;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;

/// The view model of a design interview in progress.
///
/// @param minutes on the clock
/// @param more whether the round has another question after this interview

public record DesignRoomView(
        AppContext app,
        Session<DesignEvent, DesignSession> session,
        DiagramEditorView board,
        int minutes,
        boolean more) {
    /// The ids of the parts of the page that a message or a correction may change.
    public static final String PARTS = "talk-log stages stage confirmed needs understanding";

    private static final int STEP_MINUTES = 5;

    /// A step of the interview, and how long it should take.
    public record Stage(DesignPhase step, int minutes, boolean current, boolean done) {}

    /// An estimate.
    ///
    /// @param text what the candidate typed
    /// @param result of the last line; empty if there is none
    /// @param quote the words that it was taken from; empty if it was typed
    public record Sum(
            String id,
            String label,
            boolean counts,
            String text,
            List<CalculationStep> steps,
            String result,
            String quote) {}

    /// @param answered whether the candidate has explained it in words
    /// @param result of the latest run; empty before the first
    public record Dive(DeepDiveQuestion dive, String ask, boolean answered, Optional<SimulationResultView> result) {
        public boolean held() {
            return result.filter(it -> it.tone().equals("good")).isPresent();
        }

        public boolean failed() {
            return result.filter(it -> it.tone().equals("bad")).isPresent();
        }

        /// Whether nothing is left to do but move on.
        public boolean isSettled(boolean needsWords) {
            if (result.isEmpty()) {
                return answered && dive.event().isEmpty();
            }
            return !failed() && (answered || !needsWords);
        }

        public boolean predictsErrorsAndLatency() {
            return dive.predicts(DeepDiveQuestion.Measure.ERRORS) && dive.predicts(DeepDiveQuestion.Measure.LATENCY);
        }
    }

    /// Empty while the built-in interviewer talks.
    public Optional<String> modelName() {
        return app.languageModels().of(session.store().journal().person()).interviewerName();
    }

    /// Why the model in Setup isn't the one who talks, as a sentence.
    public Optional<String> whyBuiltIn() {
        return app.languageModels().of(session.store().journal().person()).whyBuiltIn();
    }

    /// The interview's URL, which its forms post to.
    public String address() {
        return session.address();
    }

    public DesignSession now() {
        return session.state();
    }

    /// @param field `board`, `api` or `data`
    public PageDraft draft(String field) {
        return new DesignDrafts(session).forPage(field);
    }

    public PageDraft draft(Sum sum) {
        return draft(DesignDrafts.ESTIMATE + sum.id());
    }

    /// Why the model didn't reply just now, as a sentence; empty if it did, or if the page has said so before.
    public String failure() {
        long failures = session.events().stream()
                .filter(each -> each.event() instanceof DesignEvent.Talk talk
                        && !talk.failure().isEmpty())
                .count();
        return failures == 1 && session.events().getLast().event() instanceof DesignEvent.Talk last
                ? last.failure()
                : "";
    }

    /// What the interviewer has noted in the latest message, where it counts already.
    public List<String> justNoted() {
        return session.events().reversed().stream()
                .map(TimedEvent::event)
                .takeWhile(event -> !event.isMessage())
                .flatMap(event -> heard().words(event).stream())
                .toList()
                .reversed();
    }

    public boolean offersHint() {
        return now().transcript().all().pending().move() == Move.OFFER_HINT;
    }

    public long usedSeconds() {
        return now().used(app.now()).toSeconds();
    }

    /// The facts that the candidate has discovered.
    public List<String> confirmed() {
        return now().confirmed().stream()
                .map(fact -> now().scale().fill(fact.confirmed()))
                .toList();
    }

    /// The current deep dive; empty if there is none.
    public Optional<Dive> dive() {
        return now().current()
                .map(dive -> new Dive(
                        dive,
                        now().scale().fill(now().fitted(dive).ask()),
                        now().isAnswered(dive),
                        now().results().last(dive).map(run -> new SimulationResultView(dive, run, now()))));
    }

    public DesignHeardView heard() {
        return new DesignHeardView(now());
    }

    /// Each step's time budget, from the round outline where it has one.
    public List<Stage> stages() {
        Iterator<RoundOutline.Stage> frame = Optional.ofNullable(
                        app.interview().frames().get(RoundType.DESIGN))
                .map(RoundOutline::stages)
                .orElse(List.of())
                .iterator();
        List<Stage> stages = new ArrayList<>();
        for (DesignPhase step : DesignPhase.values()) {
            stages.add(new Stage(
                    step,
                    frame.hasNext() ? frame.next().minutes().least() : STEP_MINUTES,
                    step == now().step(),
                    step.compareTo(now().step()) < 0));
        }
        return stages;
    }

    public List<Sum> sums() {
        Map<String, Quantity> names = new HashMap<>();
        List<Sum> sums = new ArrayList<>();
        for (Estimate estimate : now().interview().estimates()) {
            String text = now().sheet().estimates().getOrDefault(estimate.id(), "");
            List<CalculationStep> steps = now().sheet().steps(estimate, names);
            Optional<Quantity> result =
                    steps.isEmpty() ? Optional.empty() : steps.getLast().result();
            result.ifPresent(it -> names.put(estimate.id(), estimate.inUnit(it)));
            sums.add(new Sum(
                    estimate.id(),
                    estimate.label(),
                    estimate.load() || now().interview().counts(estimate),
                    text,
                    steps,
                    result.map(estimate::words).orElse(""),
                    now().observations()
                            .estimate(estimate.id())
                            .map(Observation.Estimate::evidence)
                            .filter(Evidence::counts)
                            .map(Evidence::quote)
                            .orElse("")));
        }
        return sums;
    }

    /// The ids of the estimates' results, which a message may change.
    public String sumParts() {
        return now().interview().estimates().stream()
                .map(each -> "sum-" + each.id())
                .collect(Collectors.joining(" "));
    }

    /// Whether the candidate is changing the drawing for a fault that has already run.
    public boolean canRunAgain() {
        return dive().filter(it -> it.dive().event().isPresent()
                        && (now().isRepair() || it.result().isPresent()))
                .isPresent();
    }

    /// The CSS classes of the line at this index. The latest one stands out, unless the desk has it as its heading.
    public String style(int index) {
        Line line = now().lines().get(index);
        if (line.byCandidate()) {
            return "me";
        }
        boolean standsOut =
                index == now().transcript().latest() && !line.words().equals(heading());
        return ((line.byModel() ? "by-model" : "") + (standsOut ? " latest" : "")).strip();
    }

    private String heading() {
        return dive().filter(it -> now().step() == DesignPhase.DEEP_DIVE
                        && it.dive().event().isPresent()
                        && it.result().isEmpty())
                .map(Dive::ask)
                .or(() -> now().openInvariant().map(it -> it.question(now())))
                .orElse("");
    }
}
