package onsite.systemdesign.estimates;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.estimates.EstimateGrader.Grade;

/// Tells an estimate that was calculated from the interview's numbers from a lucky guess.
///
/// It doubles an input that comes from the interview, and checks whether the result grows: `3M × 10 ÷ 86,400` does, but
/// `700 × 1` has no such input, and `3M × 0 + 700` ignores it. A result without a calculation has to be accurate.
final class UncalculatedEstimateDetector {
    private static final Pattern OPERATOR = Pattern.compile("[*×·÷+]|/\\s*[\\d(]|[xX]\\s*\\d|%\\s*of");

    /// Groups: a preceding division sign, the digits, and a magnitude suffix such as `million` or `GB`.
    private static final Pattern NUMBER =
            Pattern.compile("([/÷][\\s(~]*)?(\\d+(?:[,_']\\d{3})*(?:\\.\\d+)?(?:[eE]\\d{1,2})?)"
                    + "(\\s*(?i:thousand|million|billion|bn|mil|[kmgtp]i?b|[kmb])\\b)?");

    /// Conversion factors between units of time or size.
    private static final List<Double> DIVISORS =
            List.of(24.0, 60.0, 3_600.0, 86_400.0, 1e5, 2.6e6, 3.15e7, 1_440.0, 1e3, 1e6, 1e9, 1e12);

    /// Dividing by less than this may be an assumption, such as eight busy hours.
    private static final double ASSUMED = 100;

    /// A count this large isn't matched by chance, so it gets a looser rounding tolerance.
    private static final double LARGE = 1e4;

    private static final double ROUNDED = 1.1;

    /// Tolerance for mental math: `ROUGH` for two significant digits, `PRECISE` for more.
    private static final double ROUGH = 1.06;

    private static final double PRECISE = 1.02;
    private static final int NUMBERS_MAX = 60;

    private static final Pattern SMALL = Pattern.compile("(?<![\\d,.])\\d{1,2}(?![\\d%]|[,.]\\d)");

    private final AllowedCalculationInputs milestones;

    /// The small numbers in the interviewer's facts, such as a report every 30 seconds.
    private final List<Double> stated;

    /// The results of earlier estimates, by their ids.
    private final Map<String, Quantity> names = new HashMap<>();

    private final Set<String> derived = new HashSet<>();

    private UncalculatedEstimateDetector(DesignInterview interview, ScaleParameters scale) {
        milestones = new AllowedCalculationInputs(interview, scale);
        stated = interview.facts().stream()
                .flatMap(fact -> SMALL.matcher(fact.answer()).results())
                .map(found -> Double.valueOf(found.group()))
                .toList();
    }

    /// The ids of the estimates that aren't guesses, however far off they are.
    ///
    /// @param texts what the candidate typed, by the id of the estimate
    static Set<String> derived(
            DesignInterview interview, ScaleParameters scale, Map<String, String> texts, List<Grade> grades) {
        var workings = new UncalculatedEstimateDetector(interview, scale);
        for (Grade grade : grades) {
            String id = grade.estimate().id();
            grade.written().ifPresent(result -> {
                if (workings.isDerived(plain(texts.getOrDefault(id, "")), grade, result)) {
                    workings.derived.add(id);
                }
                workings.names.put(id, result);
            });
        }
        return Set.copyOf(workings.derived);
    }

    /// Strips comments, and rewrites `3 × 10^6` as `3e6`.
    private static String plain(String text) {
        return CalculationStep.COMMENT
                .matcher(text)
                .replaceAll("")
                .replaceAll("(?<=\\d)\\s*[*×·x]\\s*10\\^(\\d{1,2})", "e$1")
                .replaceAll("\\b10\\^(\\d{1,2})", "1e$1");
    }

    private boolean isDerived(String text, Grade grade, Quantity result) {
        List<MatchResult> numbers =
                NUMBER.matcher(text).results().limit(NUMBERS_MAX).toList();
        // Multiplying by one or adding zero isn't a calculation.
        boolean calculates = OPERATOR.matcher(text).find()
                && numbers.stream()
                                .filter(it -> !it.group().matches("[/÷\\s]*[01]"))
                                .count()
                        > 1;
        if (!calculates && isRounded(result, grade.right())) {
            return true;
        }
        List<Quantity> given = calculates ? milestones.toward(grade.estimate()) : List.of();
        return madeUp(numbers) <= ASSUMED && dependsOn(given, text, numbers);
    }

    /// Returns the product of the unexplained divisors, which could produce any result: `3M ÷ 4,000`.
    private double madeUp(List<MatchResult> numbers) {
        List<Double> known = Stream.of(DIVISORS.stream(), milestones.divisors(), stated.stream())
                .flatMap(it -> it)
                .toList();
        return numbers.stream()
                .flatMap(it ->
                        values(it).limit(1).map(Quantity::value).map(value -> it.group(1) == null ? 1 / value : value))
                .filter(divisor -> divisor > 1 && known.stream().noneMatch(it -> isNear(divisor, it, ROUNDED)))
                .reduce(1.0, (a, b) -> a * b);
    }

    /// Whether the last line depends on a given number, or on a result that does.
    private boolean dependsOn(List<Quantity> given, String text, List<MatchResult> numbers) {
        List<CalculationStep> steps = CalculationStep.steps(text, names);
        List<Quantity> own = new ArrayList<>();
        var twice = new HashMap<>(names);
        names.forEach((id, result) -> {
            if (derived.contains(id)) {
                own.add(result);
                twice.put(id, result.withValue(2 * result.value()));
            }
        });
        List<List<CalculationStep>> doubled = new ArrayList<>(List.of(CalculationStep.steps(text, twice)));
        List<MatchResult> left = new ArrayList<>(numbers);
        left.removeIf(number -> number.group(1) != null);
        boolean depends = false;
        for (int i = 0; i < steps.size(); i++) {
            int line = i;
            List<MatchResult> known =
                    left.stream().filter(it -> isKnown(it, given, own)).toList();
            left.removeAll(known);
            known.forEach(number -> doubled.add(CalculationStep.steps(doubled(text, number), names)));
            Optional<Quantity> result = steps.get(line).result();
            depends = result.isPresent() && doubled.stream().anyMatch(it -> grew(result.get(), it.get(line)));
            if (depends) {
                own.add(result.orElseThrow());
            }
        }
        return depends;
    }

    private static boolean isKnown(MatchResult number, List<Quantity> given, List<Quantity> own) {
        return values(number)
                .anyMatch(value -> own.stream().anyMatch(it -> standsFor(value, it, true))
                        || given.stream().anyMatch(it -> standsFor(value, it, it.bytes() == 0 && it.value() >= LARGE)));
    }

    /// Whether a written number matches a known one. Units may be omitted, but a size never matches a count.
    private static boolean standsFor(Quantity written, Quantity known, boolean loosely) {
        return written.bytes() <= known.bytes()
                && (loosely ? isNear(written.value(), known.value(), ROUNDED) : isRounded(written, known));
    }

    private static String doubled(String text, MatchResult number) {
        var digits = new BigDecimal(number.group(2).replaceAll("[,_']", ""));
        return text.substring(0, number.start(2)) + digits.add(digits).toPlainString() + text.substring(number.end(2));
    }

    /// Whether the result depends on an input that was doubled. It may grow less than twofold, because the input
    /// can be one term of a sum. A line that no longer evaluates counts, too: its stated result is now wrong.
    private static boolean grew(Quantity before, CalculationStep after) {
        return after.result()
                .map(it -> it.inBaseUnits() / before.inBaseUnits())
                .map(ratio -> ratio > 1.3 && ratio < 2.5)
                .orElse(true);
    }

    private static boolean isRounded(Quantity written, Quantity right) {
        int digits = new BigDecimal(written.value(), new MathContext(6))
                .stripTrailingZeros()
                .precision();
        return isNear(written.inBaseUnits(), right.inBaseUnits(), digits <= 2 ? ROUGH : PRECISE);
    }

    /// `500B` may be 500 billion, or 500 bytes.
    private static Stream<Quantity> values(MatchResult number) {
        String size = Optional.ofNullable(number.group(3)).orElse("");
        return (size.equals("B") ? Stream.of("B", " B") : Stream.of(size))
                .flatMap(each -> value(number.group(2) + each));
    }

    private static Stream<Quantity> value(String number) {
        try {
            return Stream.of(UnitCalculator.calculate(number, Map.of()));
        } catch (IllegalArgumentException _) {
            return Stream.empty();
        }
    }

    private static boolean isNear(double a, double b, double factor) {
        return a <= b * factor && a >= b / factor;
    }
}
