package onsite.app.systemdesign;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.desk.House;
import onsite.app.drawing.Canvas;
import onsite.app.systemdesign.InterviewRoutes.Held;
import onsite.design.Calculation;
import onsite.design.DeepDive;
import onsite.design.Estimate;
import onsite.design.Goal;
import onsite.design.Goals;
import onsite.design.Interviewing;
import onsite.design.Interviewing.DiveRun;
import onsite.design.Measured;
import onsite.design.Outcome;
import onsite.design.Predictions;
import onsite.design.Quantity;
import onsite.design.Step;
import onsite.exercise.Identified;
import onsite.exercise.interview.Frame;
import onsite.exercise.interview.RoundType;

/// Builds the [RoomView] of a design interview.
final class Rooms {
    private static final int STEP_MINUTES = 5;

    private Rooms() {}

    /// @param at the selected component
    /// @param more whether the round has another question
    static RoomView view(Held held, House house, String at, boolean more) {
        Interviewing now = held.now();
        house.understanding().prepare();
        var model = new ModelTurns(house, held);
        return new RoomView(
                held.address(),
                now,
                stages(now, house),
                now.used(house.now()).toSeconds(),
                now.confirmed().stream()
                        .map(fact -> now.scale().fill(fact.confirmed()))
                        .toList(),
                sums(now),
                Board.of(now, at),
                now.current()
                        .map(dive -> new RoomView.Dive(
                                dive,
                                now.scale().fill(now.fitted(dive).ask()),
                                now.isAnswered(dive),
                                now.last(dive).map(run -> result(dive, run, now)))),
                more,
                model.said(),
                model.awaited());
    }

    /// Each step's time budget, from the round outline where it has one.
    private static List<RoomView.Stage> stages(Interviewing now, House house) {
        Iterator<Frame.Stage> frame = Optional.ofNullable(
                        house.interview().frames().get(RoundType.DESIGN))
                .map(Frame::stages)
                .orElse(List.of())
                .iterator();
        List<RoomView.Stage> stages = new ArrayList<>();
        for (Step step : Step.values()) {
            stages.add(new RoomView.Stage(
                    step,
                    frame.hasNext() ? frame.next().minutes().least() : STEP_MINUTES,
                    step == now.step(),
                    step.compareTo(now.step()) < 0));
        }
        return stages;
    }

    private static List<RoomView.Sum> sums(Interviewing now) {
        Map<String, Quantity> names = new HashMap<>();
        List<RoomView.Sum> sums = new ArrayList<>();
        for (Estimate estimate : now.interview().estimates()) {
            String text = now.estimates().getOrDefault(estimate.id(), "");
            List<Calculation> steps = Calculation.steps(text, names);
            Optional<Quantity> result =
                    steps.isEmpty() ? Optional.empty() : steps.getLast().result();
            result.ifPresent(it -> names.put(estimate.id(), estimate.inUnit(it)));
            sums.add(new RoomView.Sum(
                    estimate.id(),
                    estimate.label(),
                    now.interview().counts(estimate),
                    text,
                    steps,
                    result.map(estimate::words).orElse("")));
        }
        return sums;
    }

    private static ResultView result(DeepDive dive, DiveRun run, Interviewing now) {
        Outcome outcome = run.outcome();
        boolean failed = now.failed(run);
        String clause = Measured.clause(dive, outcome, now.interview().objectives(), now.scale());
        String summary = dive.isGrowth()
                ? now.drawn((_, _) -> {})
                                .flatMap(it -> it.limit(outcome))
                                .map(it -> it + " ")
                                .orElse("")
                        + dive.strong()
                : run.unmet().isEmpty() ? Measured.sentence(clause) : run.unmet();
        return new ResultView(
                dive.isGrowth() ? "" : failed ? "bad" : "good",
                dive.isGrowth()
                        ? "Bottleneck: " + Measured.label(outcome.bottleneck())
                        : !run.unmet().isEmpty() ? "Something is missing" : failed ? "Objective missed" : "It held",
                summary,
                RunChart.of(outcome),
                Canvas.of(now.drawing(), "", outcome.busy()),
                Stream.of(DeepDive.Measure.values())
                        .flatMap(measure -> row(measure, dive, run, now).stream())
                        .toList());
    }

    /// One measurement, beside the candidate's prediction and the objective.
    private static Optional<ResultView.Row> row(
            DeepDive.Measure measure, DeepDive dive, DiveRun run, Interviewing now) {
        Goals goals = now.interview().objectives();
        Optional<DeepDive.Prediction> prediction = dive.predict().stream()
                .filter(each -> each.measure() == measure)
                .findFirst();
        // A hung component leaves no delay to measure.
        Optional<Goal.Measure> goal = Identified.of(Goal.Measure.class, measure.id())
                .filter(each -> !dive.isGrowth() && goals.of(each).isPresent())
                .filter(each -> each != Goal.Measure.FRESHNESS || run.outcome().freshness() > 0);
        return Optional.ofNullable(Measured.words(run.outcome()).get(measure.id()))
                .filter(_ -> prediction.isPresent() || goal.isPresent())
                .map(measured -> new ResultView.Row(
                        measure.label(),
                        prediction.map(each -> Predictions.typed(each, run)).orElse(""),
                        measured,
                        goal.flatMap(goals::of)
                                .map(each -> "Under " + each.under().replaceFirst("(?<=\\d)(?=m?s$)", " "))
                                .orElse(""),
                        goal.filter(each -> !run.outcome().meets(goals, each, now.scale()))
                                .isPresent()));
    }
}
