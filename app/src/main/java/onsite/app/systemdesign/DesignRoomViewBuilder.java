package onsite.app.systemdesign;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.context.AppContext;
import onsite.app.context.UserContext;
import onsite.app.drawing.DesignCanvas;
import onsite.app.session.Session;
import onsite.design.CalculationStep;
import onsite.design.DeepDiveQuestion;
import onsite.design.DesignEvent;
import onsite.design.DesignPhase;
import onsite.design.DesignSession;
import onsite.design.DesignSession.DiveRun;
import onsite.design.Estimate;
import onsite.design.MetricFormat;
import onsite.design.PredictionComparison;
import onsite.design.Quantity;
import onsite.design.ServiceObjective;
import onsite.design.ServiceObjectives;
import onsite.design.SimulationOutcome;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.interview.RoundOutline;
import onsite.exercise.interview.RoundType;

/// Builds the [DesignRoomView] of a design interview.
final class DesignRoomViewBuilder {
    private static final int STEP_MINUTES = 5;

    private DesignRoomViewBuilder() {}

    /// @param at the selected component
    /// @param more whether the round has another question
    static DesignRoomView view(
            Session<DesignEvent, DesignSession> session, AppContext app, UserContext user, String at, boolean more) {
        DesignSession now = session.state();
        app.understanding().prepare();
        var model = new DesignLlmInterviewer(app, user, session);
        return new DesignRoomView(
                session.address(),
                now,
                stages(now, app),
                now.used(app.now()).toSeconds(),
                now.confirmed().stream()
                        .map(fact -> now.scale().fill(fact.confirmed()))
                        .toList(),
                sums(now),
                DiagramEditorView.of(now, at),
                now.current()
                        .map(dive -> new DesignRoomView.Dive(
                                dive,
                                now.scale().fill(now.fitted(dive).ask()),
                                now.isAnswered(dive),
                                now.last(dive).map(run -> result(dive, run, now)))),
                more,
                model.said(),
                model.awaited());
    }

    /// Each step's time budget, from the round outline where it has one.
    private static List<DesignRoomView.Stage> stages(DesignSession now, AppContext app) {
        Iterator<RoundOutline.Stage> frame = Optional.ofNullable(
                        app.interview().frames().get(RoundType.DESIGN))
                .map(RoundOutline::stages)
                .orElse(List.of())
                .iterator();
        List<DesignRoomView.Stage> stages = new ArrayList<>();
        for (DesignPhase step : DesignPhase.values()) {
            stages.add(new DesignRoomView.Stage(
                    step,
                    frame.hasNext() ? frame.next().minutes().least() : STEP_MINUTES,
                    step == now.step(),
                    step.compareTo(now.step()) < 0));
        }
        return stages;
    }

    private static List<DesignRoomView.Sum> sums(DesignSession now) {
        Map<String, Quantity> names = new HashMap<>();
        List<DesignRoomView.Sum> sums = new ArrayList<>();
        for (Estimate estimate : now.interview().estimates()) {
            String text = now.estimates().getOrDefault(estimate.id(), "");
            List<CalculationStep> steps = CalculationStep.steps(text, names);
            Optional<Quantity> result =
                    steps.isEmpty() ? Optional.empty() : steps.getLast().result();
            result.ifPresent(it -> names.put(estimate.id(), estimate.inUnit(it)));
            sums.add(new DesignRoomView.Sum(
                    estimate.id(),
                    estimate.label(),
                    now.interview().counts(estimate),
                    text,
                    steps,
                    result.map(estimate::words).orElse("")));
        }
        return sums;
    }

    private static SimulationResultView result(DeepDiveQuestion dive, DiveRun run, DesignSession now) {
        SimulationOutcome outcome = run.outcome();
        boolean failed = now.failed(run);
        String clause = MetricFormat.clause(dive, outcome, now.interview().objectives(), now.scale());
        String summary = dive.isGrowth()
                ? now.drawn((_, _) -> {})
                                .flatMap(it -> it.limit(outcome))
                                .map(it -> it + " ")
                                .orElse("")
                        + dive.strong()
                : run.unmet().isEmpty() ? MetricFormat.sentence(clause) : run.unmet();
        return new SimulationResultView(
                dive.isGrowth() ? "" : failed ? "bad" : "good",
                dive.isGrowth()
                        ? "Bottleneck: " + MetricFormat.label(outcome.bottleneck())
                        : !run.unmet().isEmpty() ? "Something is missing" : failed ? "Objective missed" : "It held",
                summary,
                ThroughputChart.of(outcome),
                DesignCanvas.of(now.drawing(), "", outcome.busy()),
                Stream.of(DeepDiveQuestion.Measure.values())
                        .flatMap(measure -> row(measure, dive, run, now).stream())
                        .toList());
    }

    /// One measurement, beside the candidate's prediction and the objective.
    private static Optional<SimulationResultView.Row> row(
            DeepDiveQuestion.Measure measure, DeepDiveQuestion dive, DiveRun run, DesignSession now) {
        ServiceObjectives goals = now.interview().objectives();
        Optional<DeepDiveQuestion.Prediction> prediction = dive.predict().stream()
                .filter(each -> each.measure() == measure)
                .findFirst();
        // A hung component leaves no delay to measure.
        Optional<ServiceObjective.Measure> goal = KebabCaseEnum.of(ServiceObjective.Measure.class, measure.id())
                .filter(each -> !dive.isGrowth() && goals.of(each).isPresent())
                .filter(each -> each != ServiceObjective.Measure.FRESHNESS
                        || run.outcome().freshness() > 0);
        return Optional.ofNullable(MetricFormat.words(run.outcome()).get(measure.id()))
                .filter(_ -> prediction.isPresent() || goal.isPresent())
                .map(measured -> new SimulationResultView.Row(
                        measure.label(),
                        prediction
                                .map(each -> PredictionComparison.typed(each, run))
                                .orElse(""),
                        measured,
                        goal.flatMap(goals::of)
                                .map(each -> "Under " + each.under().replaceFirst("(?<=\\d)(?=m?s$)", " "))
                                .orElse(""),
                        goal.filter(each -> !run.outcome().meets(goals, each, now.scale()))
                                .isPresent()));
    }
}
