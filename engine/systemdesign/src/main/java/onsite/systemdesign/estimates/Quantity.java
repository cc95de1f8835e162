package onsite.systemdesign.estimates;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// A number with its units, such as 7.3 TB or 2,315/s.
///
/// Counts are dimensionless: 20 people is just 20. Times keep their unit until it cancels out, so that 4 GB/day stays 4
/// GB/day, and 4 GB/day × 5 years becomes 7.3 TB.
///
/// @param value in bytes, for a size
/// @param bytes the exponent of bytes, such as 1 for a size and 0 for a count
/// @param times the nonzero exponent of each time unit, such as `-1` for `SECOND` in a rate
public record Quantity(double value, int bytes, Map<Time, Integer> times) {

    /// A unit of time.
    public enum Time {
        MILLISECOND("ms", 0.001),
        SECOND("s", 1),
        MINUTE("min", 60),
        HOUR("hour", 3_600),
        DAY("day", 86_400),
        WEEK("week", 604_800),
        MONTH("month", 2_592_000),
        YEAR("year", 31_536_000);

        public final String symbol;
        public final double seconds;

        Time(String symbol, double seconds) {
            this.symbol = symbol;
            this.seconds = seconds;
        }
    }

    public Quantity {
        var kept = new EnumMap<Time, Integer>(Time.class);
        times.forEach((time, power) -> {
            if (power != 0) {
                kept.put(time, power);
            }
        });
        times = Collections.unmodifiableMap(kept);
    }

    public static Quantity of(double number) {
        return new Quantity(number, 0, Map.of());
    }

    public static Quantity of(double number, Time time) {
        return new Quantity(number, 0, Map.of(time, 1));
    }

    /// Multiplies without canceling units: 86,400 s/day stays as it is.
    public Quantity times(Quantity other) {
        return new Quantity(value * other.value, bytes + other.bytes, powers(other, 1));
    }

    /// Divides without canceling units.
    public Quantity per(Quantity other) {
        return new Quantity(value / other.value, bytes - other.bytes, powers(other, -1));
    }

    /// Divides with the conventions of estimates: counts are per day by default, and 86,400 (or 100,000) means the
    /// seconds in a day.
    public Quantity dividedBy(Quantity other) {
        boolean isDaily = times.equals(Map.of(Time.DAY, -1));
        boolean isSeconds = other.value == 86_400 || other.value == 100_000;
        boolean isPlain = other.isNumber() || other.times.equals(Map.of(Time.SECOND, 1));
        if (isDaily && isSeconds && isPlain
                || times.isEmpty() && other.times.equals(Map.of(Time.SECOND, 1, Time.DAY, -1))) {
            return new Quantity(value / other.value, bytes, Map.of(Time.SECOND, -1));
        }
        // Converts a rate step by step, as in "per day ÷ 24 ÷ 3,600".
        for (Time unit : List.of(Time.HOUR, Time.MINUTE, Time.SECOND)) {
            if (other.isNumber()
                    && timePower() == -1
                    && times.size() == 1
                    && other.value > 1
                    && Math.abs(factor() * other.value * unit.seconds - 1) < 1e-9) {
                return new Quantity(value / other.value, bytes, Map.of(unit, -1));
            }
        }
        return per(other);
    }

    public Quantity withValue(double changed) {
        return new Quantity(changed, bytes, times);
    }

    /// Cancels time units against each other, such as years against days.
    public Quantity reduced() {
        return timePower() != 0 || times.isEmpty() ? this : new Quantity(inBaseUnits(), bytes, Map.of());
    }

    /// @throws IllegalArgumentException if the dimensions differ, such as a rate and a size
    public Quantity plus(Quantity other, int sign) {
        // Candidates omit "/s" from some terms.
        Map<Time, Integer> rate = Map.of(Time.SECOND, -1);
        if (isNumber() && other.times.equals(rate) && other.bytes == 0
                || other.isNumber() && times.equals(rate) && bytes == 0) {
            return new Quantity(value + sign * other.value, 0, rate);
        }
        if (bytes != other.bytes || timePower() != other.timePower()) {
            throw new IllegalArgumentException("You can't %s %s and %s. Write both with the same unit."
                    .formatted(sign > 0 ? "add" : "subtract", this, other));
        }
        return new Quantity(value + sign * other.inBaseUnits() / factor(), bytes, times);
    }

    private Map<Time, Integer> powers(Quantity other, int sign) {
        var powers = new EnumMap<Time, Integer>(Time.class);
        powers.putAll(times);
        other.times.forEach((time, power) -> powers.merge(time, sign * power, Integer::sum));
        return powers;
    }

    public boolean isNumber() {
        return bytes == 0 && times.isEmpty();
    }

    private int timePower() {
        return times.values().stream().mapToInt(Integer::intValue).sum();
    }

    private double factor() {
        return times.entrySet().stream()
                .mapToDouble(each -> Math.pow(each.getKey().seconds, each.getValue()))
                .reduce(1, (a, b) -> a * b);
    }

    /// Returns the value in base units: bytes and seconds.
    public double inBaseUnits() {
        return value * factor();
    }

    /// Whether both have the same dimension, such as a rate or a size.
    public boolean hasSameDimension(Quantity other) {
        return bytes == other.bytes && timePower() == other.timePower();
    }

    /// Formats for display: `7,083/s`, `4M/day`, `7.3 TB`.
    @Override
    public String toString() {
        String per = times.entrySet().stream()
                .filter(each -> each.getValue() < 0)
                .map(each -> "/" + each.getKey().symbol)
                .collect(Collectors.joining());
        String of = times.entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .map(each -> " " + each.getKey().symbol + plural(each.getKey()))
                .collect(Collectors.joining());
        return (bytes == 1 ? size(value) : count(value)) + of + per;
    }

    private String plural(Time time) {
        return time.symbol.length() > 3 || time == Time.DAY ? value == 1 ? "" : "s" : "";
    }

    private static String size(double bytes) {
        String[] units = {"B", "KB", "MB", "GB", "TB", "PB", "EB"};
        int unit = 0;
        double left = bytes;
        while (Math.abs(left) >= 999.5 && unit < units.length - 1) {
            left /= 1_000;
            unit++;
        }
        return digits(left) + " " + units[unit];
    }

    private static String count(double number) {
        double size = Math.abs(number);
        if (size >= 999_999_500_000.0) {
            return digits(number / 1e12) + "T";
        }
        if (size >= 999_999_500) {
            return digits(number / 1e9) + "B";
        }
        return size >= 999_999.5 ? digits(number / 1e6) + "M" : digits(number);
    }

    /// Three significant digits below 100; otherwise rounded to an integer.
    private static String digits(double number) {
        double size = Math.abs(number);
        int decimals = size == 0 || size >= 100 ? 0 : Math.clamp(2 - (long) Math.floor(Math.log10(size)), 0, 9);
        String text = String.format(Locale.ROOT, "%,." + decimals + "f", number);
        return text.contains(".") ? text.replaceAll("\\.?0+$", "") : text;
    }
}
