package onsite.simulation.design;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.catalog.text.ErrorText;
import onsite.exercise.text.HumanFormat;

/// Reads numbers with units, such as `10ms`, `900/s` and `90%`.
///
/// Each method throws an `IllegalArgumentException` whose message says what to write instead.
final class UnitParser {
    private static final Pattern NUMBER = Pattern.compile("([0-9][0-9_,]*(?:\\.[0-9]+)?|\\.[0-9]+)([kKmM]?)");
    private static final Pattern DOT_OR_THOUSANDS = Pattern.compile("[1-9][0-9]{0,2}\\.[0-9]{3}");
    private static final Pattern THOUSANDS =
            Pattern.compile("[1-9][0-9]{0,2}(?:(?:[ '’][0-9]{3}){1,4}|(?:\\.[0-9]{3}){2,4})");
    private static final Pattern DECIMAL_COMMA = Pattern.compile("0,[0-9]+|[0-9]+,(?:[0-9]{1,2}|[0-9]{4,})");
    private static final Pattern WITH_UNIT =
            Pattern.compile("([0-9][0-9_,]*(?:\\.[0-9]+)?|\\.[0-9]+)\\s*([^0-9\\s].*)?");
    private static final Map<String, Double> SECONDS = Map.ofEntries(
            Map.entry("ns", 1e-9),
            Map.entry("us", 1e-6),
            Map.entry("µs", 1e-6),
            Map.entry("ms", 1e-3),
            Map.entry("μs", 1e-6),
            Map.entry("s", 1.0),
            Map.entry("sec", 1.0),
            Map.entry("m", 60.0),
            Map.entry("min", 60.0),
            Map.entry("h", 3600.0),
            Map.entry("d", 86_400.0));
    private static final double SECONDS_MAX = 30 * 86_400.0;

    private UnitParser() {}

    static double seconds(String text) {
        Matcher parts = WITH_UNIT.matcher(text.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    ErrorText.quoted(text) + " isn't a time: write one such as 10ms, 2s or 5m");
        }
        String unit = parts.group(2);
        if (unit == null) {
            if (number(parts.group(1)) == 0) {
                return 0;
            }
            throw new IllegalArgumentException("%s has no unit: write %sms or %ss".formatted(text, text, text));
        }
        Double factor = SECONDS.get(unit);
        if (factor == null) {
            throw new IllegalArgumentException(
                    ErrorText.quoted(unit) + " isn't a unit of time: use us, ms, s, m, h or d");
        }
        // 1.500ms may well be a second and a half; 1.125ms and 1.500s are decimals.
        String digits = parts.group(1);
        boolean mayBeThousands = unit.equals("ms") && digits.endsWith("0");
        double seconds = (mayBeThousands ? amount(digits) : number(digits)) * factor;
        if (seconds > SECONDS_MAX) {
            throw new IllegalArgumentException(text + " is too long: the maximum is 30d");
        }
        return seconds;
    }

    /// Per second.
    static double rate(String typed) {
        String text = typed.replaceFirst("(?i) ?([rqt]ps|(req(uests)? ?)?(/|per )s(ec(ond)?)?)$", "/s");
        int slash = text.indexOf('/');
        if (slash < 0) {
            throw new IllegalArgumentException(ErrorText.quoted(text) + " has no unit: write a rate such as 900/s");
        }
        Double factor = SECONDS.get(text.substring(slash + 1).strip());
        if (factor == null) {
            throw new IllegalArgumentException(
                    ErrorText.quoted(text) + " isn't a rate: write one such as 900/s or 60/m");
        }
        double rate = amount(text.substring(0, slash).strip()) / factor;
        if (rate <= 0) {
            throw new IllegalArgumentException(text + " sends nothing: write a rate above 0");
        }
        return rate;
    }

    /// From 0 to 1, also written as a percentage.
    static double share(String text) {
        boolean percent = text.endsWith("%");
        double number = number(percent ? text.substring(0, text.length() - 1).strip() : text);
        double share = percent ? number / 100 : number;
        if (share > 1) {
            throw new IllegalArgumentException(text + " is over 100%: write a share from 0 to 1, or 0% to 100%");
        }
        return share;
    }

    /// Such as `10x`.
    static double factor(String text) {
        double factor = number(text.endsWith("x") ? text.substring(0, text.length() - 1) : text);
        if (factor <= 0) {
            throw new IllegalArgumentException(text + " isn't a factor: write one such as 2x");
        }
        return factor;
    }

    static double dollars(String text) {
        return amount(text.startsWith("$") ? text.substring(1) : text);
    }

    static int whole(String text, int least, int most) {
        double number = amount(text);
        if (number != Math.rint(number) || number < least || number > most) {
            throw new IllegalArgumentException("%s isn't possible here: write a whole number from %,d to %,d"
                    .formatted(ErrorText.shortened(text), least, most));
        }
        return (int) number;
    }

    /// Parses a number that may be in the thousands, and rejects the ambiguous `1.000`.
    private static double amount(String text) {
        if (DOT_OR_THOUSANDS.matcher(text).matches()) {
            String thousands = text.replace(".", "");
            String decimal = new BigDecimal(text).stripTrailingZeros().toPlainString();
            throw new IllegalArgumentException("Does %s mean %s or %s? Write %s or %s"
                    .formatted(
                            text,
                            text.replace('.', ','),
                            decimal,
                            thousands,
                            decimal.equals(text) ? text + "0" : decimal));
        }
        return number(THOUSANDS.matcher(text).matches() ? text.replaceAll("[^0-9]", "") : text);
    }

    static double number(String text) {
        Matcher parts = NUMBER.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    ErrorText.quoted(text) + " isn't a number: write one such as 0.9 or 200");
        }
        double factor = switch (parts.group(2)) {
            case "k", "K" -> 1e3;
            case "m", "M" -> 1e6;
            default -> 1;
        };
        String digits = parts.group(1);
        String comma = DECIMAL_COMMA.matcher(digits).matches() ? "." : "";
        return Double.parseDouble(digits.replace("_", "").replace(",", comma)) * factor;
    }

    /// Such as `exponential 10ms`; a time alone is constant.
    static Distribution distribution(String text) {
        List<String> words = List.of(text.strip()
                .toLowerCase(Locale.ROOT)
                .replaceAll("(?<=[0-9]) +(?=\\p{L})", "")
                .split("\\s+"));
        String example = switch (words.getFirst()) {
            case "constant", "exponential" -> words.getFirst() + " 10ms";
            case "erlang" -> "erlang 4 10ms";
            case "lognormal" -> "lognormal 10ms 1.0";
            case "hyperexponential" -> "hyperexponential 10ms 4";
            default -> "";
        };
        if (example.isEmpty()) {
            if (words.size() == 1 && Character.isDigit(text.strip().charAt(0))) {
                return new Distribution.Constant(seconds(text));
            }
            throw new IllegalArgumentException(ErrorText.quoted(text)
                    + " isn't a distribution"
                    + ErrorText.nearest(words.getFirst(), DISTRIBUTIONS)
                            .map(near -> ": did you mean " + near + "?")
                            .orElse(": write one such as exponential 10ms; "
                                    + HumanFormat.list(DISTRIBUTIONS)
                                    + " are possible"));
        }
        if (words.size() != example.split(" ").length) {
            throw new IllegalArgumentException(ErrorText.quoted(text) + " doesn't fit: write, for example, " + example);
        }
        return switch (words.getFirst()) {
            case "constant" -> new Distribution.Constant(seconds(words.get(1)));
            case "exponential" -> new Distribution.Exponential(seconds(words.get(1)));
            case "erlang" -> new Distribution.Erlang(whole(words.get(1), 1, 100), seconds(words.get(2)));
            case "lognormal" -> {
                double sigma = number(words.get(2));
                if (sigma > 5) {
                    throw new IllegalArgumentException(words.get(2) + " is too much: write a sigma from 0 to 5");
                }
                yield new Distribution.Lognormal(seconds(words.get(1)), sigma);
            }
            default -> {
                double variation = number(words.get(2));
                if (variation < 1 || variation > 1000) {
                    throw new IllegalArgumentException(words.get(2)
                            + " isn't possible: write a squared coefficient of variation"
                            + " from 1 to 1000");
                }
                yield new Distribution.Hyperexponential(seconds(words.get(1)), variation);
            }
        };
    }

    private static final List<String> DISTRIBUTIONS =
            List.of("constant", "exponential", "erlang", "lognormal", "hyperexponential");
}
