package onsite.systemdesign;

import java.util.Locale;
import java.util.Map;
import onsite.exercise.text.HumanFormat;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.SimulationOutcome;

/// Formats a simulation's metrics for display.
public final class MetricFormat {
    private MetricFormat() {}

    /// Returns the formatted metrics, keyed by the placeholders in the interviewer's lines.
    public static Map<String, String> words(SimulationOutcome outcome) {
        return Map.of(
                "errors", outcome.errors() == 0 ? "0%" : share(outcome.errors()),
                "latency", time(outcome.latency()),
                "freshness", time(outcome.freshness()),
                "bottleneck", label(outcome.bottleneck()),
                "capacity", count(outcome.capacity()),
                "load", count(outcome.load()),
                "twice", rate(outcome.twice()) + "/s");
    }

    /// Formats one metric for a table or a comparison; empty if it isn't a number or a part.
    public static String measured(SimulationOutcome outcome, DeepDiveQuestion.Measure measure) {
        return measure == DeepDiveQuestion.Measure.FRESHNESS && Double.isInfinite(outcome.freshness())
                ? "unknown, because work was lost or piled up"
                : words(outcome).getOrDefault(measure.id(), "");
    }

    /// `post-database` → `Post database`.
    public static String label(String component) {
        if (component.chars().anyMatch(Character::isUpperCase)) {
            return component;
        }
        String words = component.replace('-', ' ').replace('_', ' ');
        return words.length() < 2 || words.matches("cdn|api|db|lb")
                ? words.toUpperCase(Locale.ROOT)
                : HumanFormat.capitalize(words);
    }

    public static String share(double share) {
        double percent = 100 * share;
        if (percent == 0) {
            return "None";
        }
        if (percent < 0.1) {
            return "Under 0.1%";
        }
        String format = percent < 9.95 ? "%.1f%%" : "%.0f%%";
        return String.format(Locale.ROOT, format, percent).replace(".0%", "%");
    }

    public static String time(double seconds) {
        if (Double.isInfinite(seconds)) {
            return "over %.0f s".formatted(CandidateDesign.CLIENT_TIMEOUT_SECONDS); // everybody gave up
        }
        return seconds < 1
                ? Math.max(1, Math.round(seconds * 1_000)) + " ms"
                : new Quantity(seconds, 0, Map.of(Quantity.Time.SECOND, 1)).toString();
    }

    /// Rounds to two significant digits: `7,000`, `2.4`.
    public static String count(double value) {
        double unit = Math.pow(10, Math.floor(Math.log10(Math.max(1, value))) - 1);
        return Quantity.of(Math.rint(value / unit) * unit).toString();
    }

    /// Like [#count], but a rare event doesn't round to zero.
    private static String rate(double value) {
        return value < 1 ? Quantity.of(value).toString() : count(value);
    }

    /// Capitalizes a clause and adds a period.
    public static String sentence(String clause) {
        return HumanFormat.capitalize(clause) + ".";
    }

    public static String dollars(double amount) {
        return String.format(Locale.ROOT, "$%,.0f", amount);
    }

    /// Summarizes a deep dive's run, reporting the delay if the question asked for it and the design survived.
    public static String clause(
            DeepDiveQuestion dive, SimulationOutcome outcome, ServiceObjectives goals, ScaleParameters scale) {
        return dive.predicts(DeepDiveQuestion.Measure.FRESHNESS) && outcome.survives(goals, scale)
                ? "the delay was " + time(outcome.freshness())
                : clause(outcome, goals, scale);
    }

    /// Summarizes a run's most important result as a clause: `54% of requests failed`.
    public static String clause(SimulationOutcome outcome, ServiceObjectives goals, ScaleParameters scale) {
        if (outcome.twice() > 0) {
            return outcome.twice() < 1.5
                    ? "some requests took effect twice"
                    : count(outcome.twice()) + " requests a second took effect twice";
        }
        if (!outcome.meets(goals, ServiceObjective.Measure.ERRORS, scale)) {
            return share(outcome.errors()).toLowerCase(Locale.ROOT) + " of requests failed";
        }
        if (outcome.meets(goals, ServiceObjective.Measure.LATENCY, scale)
                && !outcome.meets(goals, ServiceObjective.Measure.FRESHNESS, scale)) {
            return Double.isInfinite(outcome.freshness())
                    ? "background work was lost or piled up"
                    : "background work took " + time(outcome.freshness());
        }
        return "the p99 was " + time(outcome.latency());
    }
}
