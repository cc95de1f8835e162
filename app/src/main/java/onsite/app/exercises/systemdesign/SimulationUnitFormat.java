package onsite.app.exercises.systemdesign;

import java.time.Duration;
import java.util.Locale;
import onsite.exercise.text.HumanFormat;

/// Formats times, rates, percentages and prices.
final class SimulationUnitFormat {
    private static final double MINUTE = 60;

    private SimulationUnitFormat() {}

    /// Such as `0.2 ms`, `33 ms`, `1.07 s` or `5 min`.
    static String time(double seconds) {
        if (Double.isInfinite(seconds)) {
            return "never";
        }
        if (seconds < 0.9995) {
            return digits(seconds * 1000) + " ms";
        }
        return seconds < 10 * MINUTE ? digits(seconds) + " s" : digits(seconds / MINUTE) + " min";
    }

    /// Such as `7,083/s`.
    static String rate(double perSecond) {
        return digits(perSecond) + "/s";
    }

    /// Such as `0%`, `0.12%` or `55%`.
    static String share(double share) {
        double percent = 100 * share;
        if (percent > 0 && percent < 0.01) {
            return "<0.01%";
        }
        return (percent > 99 && percent < 100 ? "99" : digits(percent)) + "%";
    }

    /// Such as `3:00`, in minutes and seconds.
    static String clock(double seconds) {
        return HumanFormat.clock(Duration.ofSeconds(Math.round(seconds)));
    }

    /// Three significant digits, or the whole integer part if it's longer.
    static String digits(double number) {
        int decimals = number >= 99.95 || number < 0.005 ? 0 : number >= 9.995 ? 1 : 2;
        String text = String.format(Locale.ROOT, "%,." + decimals + "f", number);
        return decimals > 0 ? text.replaceFirst("\\.?0+$", "") : text;
    }
}
