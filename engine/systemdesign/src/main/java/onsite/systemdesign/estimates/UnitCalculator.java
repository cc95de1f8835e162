package onsite.systemdesign.estimates;

import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Evaluates back-of-the-envelope expressions with units: `20M people × 0.2 posts/person/day ÷ 86,400 s/day`.
///
/// Words that aren't units are labels, and don't change the number. Names of earlier results act as variables.
public final class UnitCalculator {
    private static final int LENGTH_MAX = 300;
    private static final int DEPTH_MAX = 20;

    /// Such as `86,400`, `1e6`, `20M` or `2 billion`.
    private static final Pattern NUMBER =
            Pattern.compile("(?<digits>(?:\\d{1,3}(?:[,_']\\d{3})+|\\d+)(?:\\.\\d+)?|\\.\\d+)"
                    + "(?:[eE](?<exponent>[+-]?\\d{1,2}))?" + "(?:(?<letter>[KkMmBbTt])(?![a-zA-Z])"
                    + "|\\s*(?<word>(?i:thousand|million|billion|trillion|bn|mil)|[KkM])\\b)?");
    private static final String SUPERSCRIPTS = "⁰¹²³⁴⁵⁶⁷⁸⁹";
    private static final Pattern ROUGHLY =
            Pattern.compile("[~≈<>]|(?i)\\b(about|around|roughly|approx(imately)?|under|over|say)\\b(?=\\s*[\\d.])");
    private static final Pattern SUPERSCRIPT_POWER = Pattern.compile("[" + SUPERSCRIPTS + "]+");
    private static final Pattern EXPONENT = Pattern.compile("\\d+(\\.\\d+)?");
    private static final Pattern FACTOR_SUFFIX = Pattern.compile("[xX](?!\\s*[\\d(.]|\\p{L})");
    private static final Pattern WORD = Pattern.compile("[\\p{L}][\\p{L}\\d-]*");
    private static final Map<String, Double> MULTIPLES = Map.of(
            "k",
            1e3,
            "thousand",
            1e3,
            "m",
            1e6,
            "mil",
            1e6,
            "million",
            1e6,
            "b",
            1e9,
            "bn",
            1e9,
            "billion",
            1e9,
            "t",
            1e12,
            "trillion",
            1e12);
    private static final Map<String, Quantity> UNITS = UnitVocabulary.units();

    private final String text;
    private final Map<String, Quantity> names;
    private int at;
    private int depth;

    private UnitCalculator(String text, Map<String, Quantity> names) {
        this.text = text;
        this.names = names;
    }

    /// @param names earlier results, by lowercase name
    /// @throws IllegalArgumentException with a sentence that says what to write instead
    public static Quantity calculate(String text, Map<String, Quantity> names) {
        if (text.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("That's too long. Split it into several steps.");
        }
        var calculator = new UnitCalculator(plain(text), names);
        Quantity result = calculator.sum();
        if (!calculator.isAtEnd()) {
            throw calculator.unexpected();
        }
        if (!Double.isFinite(result.value())) {
            throw new IllegalArgumentException("That number is too large. Did you divide by zero?");
        }
        return result;
    }

    /// Strips words such as "roughly", and rewrites every power with `^`.
    private static String plain(String text) {
        return SUPERSCRIPT_POWER
                .matcher(ROUGHLY.matcher(text).replaceAll("").replace("**", "^"))
                .replaceAll(power -> {
                    var digits = new StringBuilder("^");
                    power.group().chars().forEach(each -> digits.append(SUPERSCRIPTS.indexOf(each)));
                    return digits.toString();
                });
    }

    private Quantity sum() {
        Quantity left = product();
        while (true) {
            if (accept("+")) {
                left = left.plus(product(), 1);
            } else if (accept("-", "−", "–")) {
                left = left.plus(product(), -1);
            } else {
                return left;
            }
        }
    }

    private Quantity product() {
        Quantity left = power();
        while (true) {
            if (accept("×", "*", "·", "x", "X") || acceptWord("of")) { // 20% of 3M
                left = left.times(power()).reduced();
            } else if (accept("÷", "/", ":")) {
                left = left.dividedBy(power()).reduced();
            } else {
                return left;
            }
        }
    }

    /// The units after an exponent belong to the result: `2^30 bytes`.
    private Quantity power() {
        Quantity base = factor();
        if (!accept("^")) {
            return base;
        }
        double sign = accept("-", "−") ? -1 : 1;
        skipSpaces();
        Matcher exponent = EXPONENT.matcher(text).region(at, text.length());
        if (!base.isNumber() || !exponent.lookingAt()) {
            throw new IllegalArgumentException("Write plain numbers around ^, as in 62^7.");
        }
        at = exponent.end();
        return Quantity.of(Math.pow(base.value(), sign * Double.parseDouble(exponent.group())))
                .times(unit());
    }

    private Quantity factor() {
        if (accept("(")) {
            if (++depth > DEPTH_MAX) {
                throw new IllegalArgumentException("Use fewer parentheses.");
            }
            Quantity inside = sum();
            if (!accept(")")) {
                throw new IllegalArgumentException("Close the parenthesis.");
            }
            depth--;
            return inside.times(unit());
        }
        if (accept("-", "−")) {
            return power().times(Quantity.of(-1));
        }
        skipSpaces();
        boolean isFirst = text.substring(0, at).isBlank();
        Matcher number = NUMBER.matcher(text).region(at, text.length());
        if (number.lookingAt()) {
            at = number.end();
            // "1B people" means a billion, but in "200 × 8B" the B means bytes.
            if ("B".equals(number.group("letter")) && !isFirst && !isWord()) {
                at = number.end() - 1;
                return Quantity.of(Double.parseDouble(digits(number))).times(unit());
            }
            return Quantity.of(value(number)).times(unit());
        }
        String name = names.keySet().stream()
                .filter(each -> text.regionMatches(true, at, each, 0, each.length()))
                .filter(each -> isWordEnd(at + each.length()))
                .max(Comparator.comparingInt(String::length))
                .orElseThrow(this::unexpected);
        at += name.length();
        return names.getOrDefault(name, Quantity.of(0));
    }

    private static double value(Matcher number) {
        double value = Double.parseDouble(digits(number));
        if (number.group("exponent") != null) {
            value *= Math.pow(10, Integer.parseInt(number.group("exponent")));
        }
        String multiple = number.group("letter") != null ? number.group("letter") : number.group("word");
        return multiple == null ? value : value * MULTIPLES.getOrDefault(multiple.toLowerCase(Locale.ROOT), 1.0);
    }

    private static String digits(Matcher number) {
        return number.group("digits").replaceAll("[,_']", "");
    }

    private boolean isWord() {
        skipSpaces();
        Matcher word = WORD.matcher(text).region(at, text.length());
        return word.lookingAt() && !word.group().matches("per|each|[xX]\\d*");
    }

    /// Parses the units after a number, such as `posts/person/day`; returns 1 if there are none.
    private Quantity unit() {
        if (accept("%")) {
            return Quantity.of(0.01);
        }
        // The x in "× 2x peak" isn't an operator.
        if (at > 0
                && Character.isDigit(text.charAt(at - 1))
                && FACTOR_SUFFIX.matcher(text).region(at, text.length()).lookingAt()) {
            at++;
        }
        Quantity unit = Quantity.of(1);
        while (true) {
            int before = at;
            boolean isPer = accept("/") || acceptWord("per") || acceptWord("a") || acceptWord("an");
            skipSpaces();
            Matcher word = WORD.matcher(text).region(at, text.length());
            if (!word.lookingAt() || word.group().matches("[xX]\\d*") || isName(isPer, word)) {
                at = before;
                return unit;
            }
            at = word.end();
            Quantity one =
                    UNITS.getOrDefault(word.group(), UNITS.get(word.group().toLowerCase(Locale.ROOT)));
            if (one != null) {
                unit = isPer ? unit.per(one) : unit.times(one);
            }
        }
    }

    /// After a slash, the name of an earlier result is a divisor: `storage / shards`.
    private boolean isName(boolean isPer, Matcher word) {
        return isPer
                && !UNITS.containsKey(word.group())
                && text.charAt(word.start() - 1) == ' '
                && text.substring(0, word.start()).strip().endsWith("/")
                && names.containsKey(word.group().toLowerCase(Locale.ROOT));
    }

    private boolean acceptWord(String word) {
        skipSpaces();
        if (text.regionMatches(true, at, word, 0, word.length()) && isWordEnd(at + word.length())) {
            at += word.length();
            return true;
        }
        return false;
    }

    private boolean isWordEnd(int index) {
        return index >= text.length() || !Character.isLetterOrDigit(text.charAt(index));
    }

    /// Consumes one of these signs, if it comes next.
    private boolean accept(String... signs) {
        skipSpaces();
        for (String sign : signs) {
            if (text.startsWith(sign, at)) {
                at += sign.length();
                return true;
            }
        }
        return false;
    }

    private void skipSpaces() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }

    private boolean isAtEnd() {
        skipSpaces();
        return at >= text.length();
    }

    private IllegalArgumentException unexpected() {
        String rest = text.substring(at).strip();
        return new IllegalArgumentException(
                rest.isEmpty()
                        ? text.isBlank()
                                ? "Write a calculation, such as 20M people × 10 feeds/day."
                                : "Something is missing at the end."
                        : "Write a number instead of “%s”.".formatted(rest.split("\\s+", 2)[0]));
    }
}
