package onsite.systems.blocks.redis;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/// Reads and writes numbers as Redis does. Java's own parsers accept more, such as `+5` and `5d`.
public final class RedisNumbers {
    private static final Pattern DECIMAL = Pattern.compile("[+-]?(\\d++\\.?+\\d*+|\\.\\d++)(e[+-]?\\d++)?");
    private static final Pattern HEXADECIMAL = Pattern.compile("[+-]?0x\\p{XDigit}+");
    private static final Pattern INFINITE = Pattern.compile("[+-]?inf(inity)?");
    private static final Pattern ZERO = Pattern.compile("[+-]?[0.]+([ex].*)?");
    private static final MathContext DIGITS = new MathContext(17, RoundingMode.HALF_EVEN);
    private static final int DECIMAL_LENGTH_MAX = 5_000;

    private RedisNumbers() {}

    /// Empty unless the text is a canonical 64-bit integer, so not `007` or `-0`.
    public static OptionalLong whole(String text) {
        try {
            long number = Long.parseLong(text);
            return text.equals(Long.toString(number)) ? OptionalLong.of(number) : OptionalLong.empty();
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }

    public static long integer(String text) {
        return whole(text).orElseThrow(() -> new CommandException("ERR value is not an integer or out of range"));
    }

    static long sum(long one, long other) {
        try {
            return Math.addExact(one, other);
        } catch (ArithmeticException e) {
            throw new CommandException("ERR increment or decrement would overflow");
        }
    }

    static double score(String text) {
        return score(text, "ERR value is not a valid float");
    }

    static double score(String text, String error) {
        String lower = text.toLowerCase(Locale.ROOT);
        if (DECIMAL.matcher(lower).matches()) {
            double number = Double.parseDouble(lower);
            if (Double.isFinite(number) && (number != 0 || ZERO.matcher(lower).matches())) {
                return number + 0.0; // turns -0 into 0
            }
        } else if (INFINITE.matcher(lower).matches()) {
            return lower.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        } else if (HEXADECIMAL.matcher(lower).matches()) {
            return Double.parseDouble(lower + "p0") + 0.0;
        }
        throw new CommandException(error);
    }

    /// With 17 digits, like `%.17g` in C: `3`, `0.10000000000000001`, `1e+21` or `inf`.
    static String text(double score) {
        if (Double.isInfinite(score)) {
            return score > 0 ? "inf" : "-inf";
        }
        BigDecimal rounded = new BigDecimal(score, DIGITS).stripTrailingZeros();
        int exponent = rounded.precision() - rounded.scale() - 1;
        return exponent >= -4 && exponent < DIGITS.getPrecision()
                ? rounded.toPlainString()
                : rounded.scaleByPowerOfTen(-exponent).toPlainString() + String.format(Locale.ROOT, "e%+03d", exponent);
    }

    /// The sum of two decimal numbers, to 17 places.
    static String decimalSum(String one, String other) {
        return decimal(one)
                .add(decimal(other))
                .setScale(DIGITS.getPrecision(), RoundingMode.HALF_EVEN)
                .stripTrailingZeros()
                .toPlainString();
    }

    private static BigDecimal decimal(String text) {
        double rough = score(text.length() > DECIMAL_LENGTH_MAX ? "" : text);
        if (Double.isInfinite(rough)) {
            throw new CommandException("ERR increment would produce NaN or Infinity");
        }
        return rough != 0 && DECIMAL.matcher(text.toLowerCase(Locale.ROOT)).matches()
                ? new BigDecimal(text)
                : new BigDecimal(rough);
    }
}
