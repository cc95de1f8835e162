package onsite.app.exercises.systemdesign;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.drawing.DesignCanvas;
import onsite.app.platform.drawing.ThroughputChart;
import onsite.exercise.KebabCaseEnum;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.ServiceObjective;
import onsite.systemdesign.ServiceObjectives;
import onsite.systemdesign.grading.PredictionComparison;
import onsite.systemdesign.session.DesignSession;
import onsite.systemdesign.session.DesignSession.DiveRun;

/// The view model of a design's result in one simulation.
public record SimulationResultView(DeepDiveQuestion dive, DiveRun run, DesignSession now) {

    /// @param predicted empty if nobody predicted it
    /// @param objective empty if there is none
    public record Row(String name, String predicted, String measured, String objective, boolean missed) {}

    /// `good`, `bad`, or empty if there was no objective to meet.
    public String tone() {
        return dive.isGrowth() ? "" : now.results().failed(dive, run) ? "bad" : "good";
    }

    public String headline() {
        if (dive.isGrowth()) {
            return "Bottleneck: " + MetricFormat.label(run.outcome().bottleneck());
        }
        return !run.unmet().isEmpty()
                ? "Something is missing"
                : now.results().failed(dive, run) ? "Objective missed" : "It held";
    }

    public String summary() {
        if (dive.isGrowth()) {
            return now.design()
                    .drawn((_, _) -> {})
                    .flatMap(it -> it.limit(run.outcome()))
                    .orElse("It maxes out at "
                            + MetricFormat.count(run.outcome().capacity()) + " requests a second.");
        }
        String clause = MetricFormat.clause(dive, run.outcome(), now.interview().objectives(dive), now.scale());
        return run.unmet().isEmpty() ? MetricFormat.sentence(clause) : run.unmet();
    }

    public ThroughputChart chart() {
        return ThroughputChart.of(run.outcome());
    }

    public DesignCanvas canvas() {
        return DesignCanvas.inInterview(now.board(), "", run.outcome().busy());
    }

    public List<Row> rows() {
        return Stream.of(DeepDiveQuestion.Measure.values())
                .flatMap(it -> row(it).stream())
                .toList();
    }

    /// One measurement, beside the candidate's prediction and the objective.
    private Optional<Row> row(DeepDiveQuestion.Measure measure) {
        ServiceObjectives goals = now.interview().objectives(dive);
        Optional<DeepDiveQuestion.Prediction> prediction = dive.predict().stream()
                .filter(each -> each.measure() == measure)
                .findFirst();
        // A hung component leaves no delay to measure.
        Optional<ServiceObjective.Measure> goal = KebabCaseEnum.of(ServiceObjective.Measure.class, measure.id())
                .filter(each -> !dive.isGrowth() && goals.of(each).isPresent())
                .filter(each -> each != ServiceObjective.Measure.FRESHNESS
                        || run.outcome().freshness() > 0);
        boolean isRepeated =
                measure == DeepDiveQuestion.Measure.TWICE && run.outcome().twice() > 0;
        String measured = MetricFormat.measured(run.outcome(), measure);
        boolean matters = prediction.isPresent() || goal.isPresent() || isRepeated;
        if (measured.isEmpty() || !matters) {
            return Optional.empty();
        }
        String predicted =
                prediction.map(each -> PredictionComparison.typed(each, run)).orElse("");
        String required = goal.flatMap(goals::of)
                .map(each -> "Under " + each.under().replaceFirst("(?<=\\d)(?=m?s$)", " "))
                .orElse(measure == DeepDiveQuestion.Measure.TWICE ? "Never" : "");
        boolean missed = goal.isPresent() && !run.outcome().meets(goals, goal.get(), now.scale());
        return Optional.of(new Row(measure.label(), predicted, measured, required, isRepeated || missed));
    }
}
