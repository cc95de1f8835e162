package onsite.app.exercises.systemdesign;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.RoundPanel;
import onsite.app.platform.lifecycle.Session;
import onsite.app.platform.rounds.Conversation;
import onsite.app.platform.web.PageDraft;
import onsite.exercise.interview.RoundOutline;
import onsite.exercise.interview.RoundType;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.estimates.CalculationStep;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;

/// The view model of a design interview in progress.
///
/// @param panel empty for a repair, which has no round
public record DesignRoomView(
        AppContext app,
        Session<DesignEvent, DesignSession> session,
        DiagramEditorView board,
        Optional<RoundPanel> panel) {
    static final String OWN_PARTS = "stages stage confirmed needs understanding";

    /// The ids of the parts of the page that a correction may change.
    public static final String PARTS = "talk-log clarify " + OWN_PARTS;

    private static final int STEP_MINUTES = 5;

    /// @param at the name of the selected part or arrow
    static DesignRoomView of(
            AppContext app, Session<DesignEvent, DesignSession> session, String at, Optional<RoundPanel> panel) {
        return new DesignRoomView(app, session, DiagramEditorView.of(session.state(), at), panel);
    }

    /// Whether the candidate moves the interview on with the page's controls.
    public boolean isGuided() {
        return panel.filter(RoundPanel::isLedByModel).isEmpty();
    }

    public Conversation conversation() {
        return new DesignConversation(session);
    }

    /// A step of the interview, and how long it should take.
    public record Stage(DesignPhase step, int minutes, boolean current, boolean done) {}

    /// An estimate.
    ///
    /// @param text what the candidate typed
    /// @param result of the last line; empty if there is none
    public record Sum(
            String id, String label, boolean counts, String text, List<CalculationStep> steps, String result) {}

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

    /// The latest run that a model asked for.
    public Optional<ShownRunView> shownRun() {
        return now().shownRun().map(run -> new ShownRunView(run, now()));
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
                    result.map(estimate::words).orElse("")));
        }
        return sums;
    }

    /// Whether the candidate is changing the drawing for a fault that has already run.
    public boolean canRunAgain() {
        return dive().filter(it -> it.dive().event().isPresent()
                        && (now().isRepair() || it.result().isPresent()))
                .isPresent();
    }
}
