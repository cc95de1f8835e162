package onsite.systemdesign.grading;

import java.util.Map;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DeepDiveQuestion.Measure;
import onsite.systemdesign.DeepDiveQuestion.Prediction;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.ServiceObjectives;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.estimates.UnitCalculator;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.session.DesignSession;
import onsite.systemdesign.session.DesignSession.DiveRun;

/// Compares what a candidate predicted with what a run measured.
public final class PredictionComparison {
    /// A component with at least this fraction of the highest utilization also counts as the bottleneck.
    private static final double TIE = 0.85;

    /// Above this error rate, a high p99 prediction is accepted, unless the error rate was also asked for.
    static final double FAILING = 0.01;

    private PredictionComparison() {}

    /// Whether the prediction is within its tolerance.
    public static boolean isClose(Prediction prediction, DeepDiveQuestion dive, DiveRun run, DesignSession now) {
        String typed =
                run.predicted().getOrDefault(prediction.measure().id(), "").strip();
        SimulationOutcome outcome = run.outcome();
        double predicted = number(typed, prediction.measure());
        double within = number(margin(prediction), Measure.ERRORS);
        ServiceObjectives goals = now.interview().objectives(dive);
        return switch (prediction.measure()) {
            case BOTTLENECK ->
                typed.equals(outcome.bottleneck())
                        || outcome.busy().getOrDefault(typed, -1.0)
                                >= TIE * outcome.busy().getOrDefault(outcome.bottleneck(), 1.0);
            case ERRORS -> Math.abs(predicted - 100 * outcome.errors()) <= within;
            case LATENCY ->
                isWithin(predicted, 1_000 * outcome.latency(), within)
                        || (dive.predicts(Measure.ERRORS)
                                ? outcome.errors() > 1 - FAILING
                                : outcome.errors() > FAILING && predicted >= 500)
                        || Double.isInfinite(outcome.latency()) && predicted >= 500;
            // Nobody notices the difference between two times that are both far below the
            // objective.
            case FRESHNESS ->
                isWithin(predicted, outcome.freshness(), within)
                        || Math.max(predicted, outcome.freshness())
                                <= goals.freshness()
                                        .map(it -> it.limit(now.scale()) / 2)
                                        .orElse(0.0);
            case CAPACITY -> isWithin(predicted, outcome.capacity(), within);
            case LOAD -> isWithin(predicted, outcome.load(), within);
            case TWICE ->
                isWithin(predicted, outcome.twice(), within)
                        || (predicted > 0 && outcome.twice() > 0 && Math.max(predicted, outcome.twice()) <= 1);
            case WORDS -> false;
        };
    }

    private static String margin(Prediction prediction) {
        return prediction.within().orElse("2").replaceAll("[^0-9.]", "");
    }

    private static boolean isWithin(double predicted, double measured, double factor) {
        return predicted <= measured * factor && predicted >= measured / factor;
    }

    /// Returns the prediction as the candidate typed it, with its unit.
    public static String typed(Prediction prediction, DiveRun run) {
        String typed = run.predicted().getOrDefault(prediction.measure().id(), "");
        if (prediction.measure() == Measure.BOTTLENECK) {
            return MetricFormat.label(typed);
        }
        String unit = typed.matches("[\\d.,]+") ? prediction.unit().orElse("") : "";
        return typed + (unit.matches("\\w+") ? " " : "") + unit;
    }

    /// Parses a prediction, or returns NaN. Accepts `1 s` where the page expects milliseconds.
    private static double number(String typed, Measure measure) {
        try {
            Quantity number = UnitCalculator.calculate(typed.replace("%", ""), Map.of());
            return number.isNumber() ? number.value() : number.inBaseUnits() * (measure == Measure.LATENCY ? 1_000 : 1);
        } catch (IllegalArgumentException _) {
            return Double.NaN;
        }
    }
}
