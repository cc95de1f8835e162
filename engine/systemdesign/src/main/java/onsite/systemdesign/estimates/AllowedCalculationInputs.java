package onsite.systemdesign.estimates;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.ScaleParameters;

/// The numbers that a calculation may start from: the interviewer's own, and intermediate results that candidates work
/// out mentally. For `people × 10 ÷ 86,400 × 3`, these are the people, the daily requests, and the average rate.
final class AllowedCalculationInputs {
    private static final Pattern FACTOR = Pattern.compile("[a-z]+|[\\d.]+( [KMGT]?B)?");

    /// Common approximations: 100,000 seconds in a day, and one year before five.
    private static final Map<String, String> SHORTCUTS = Map.of("86400", "100000", "1825", "365");

    /// Below this, there are so many partial products that any guess would be near one.
    private static final double DISTINCT = 1e4;

    /// Smaller numbers appear in any calculation, so they prove nothing.
    private static final double LEAST = 10;

    private final DesignInterview interview;
    private final Map<String, Quantity> names;

    /// Each estimate's formula, with the estimates that it refers to inlined.
    private final Map<String, String> formulas = new HashMap<>();

    AllowedCalculationInputs(DesignInterview interview, ScaleParameters scale) {
        this.interview = interview;
        names = scale.names();
        for (Estimate estimate : interview.estimates()) {
            String formula = FACTOR.matcher(estimate.formula())
                    .replaceAll(
                            it -> formulas.containsKey(it.group()) ? "(" + formulas.get(it.group()) + ")" : it.group());
            formulas.put(estimate.id(), formula);
        }
    }

    /// The constants of the formulas as divisors: the 50,000 connections of one server, or 50 for a
    /// share of 0.02.
    Stream<Double> divisors() {
        return formulas.values().stream()
                .flatMap(AllowedCalculationInputs::factors)
                .filter(factor -> !names.containsKey(factor))
                .map(factor -> value(factor).inBaseUnits())
                .map(value -> Math.max(value, 1 / value));
    }

    /// Returns the intermediate results of an estimate, excluding the final one.
    List<Quantity> toward(Estimate estimate) {
        String whole = formulas.getOrDefault(estimate.id(), estimate.formula());
        double result = value(whole).inBaseUnits();
        return interview.estimates().stream()
                .map(each -> formulas.getOrDefault(each.id(), each.formula()))
                .filter(whole::contains)
                .flatMap(this::partial)
                .filter(it -> it.inBaseUnits() >= LEAST && Math.abs(it.inBaseUnits() / result - 1) > 1e-6)
                .toList();
    }

    /// Returns the partial products. Each includes the first factor, which is the size of the system.
    private Stream<Quantity> partial(String formula) {
        List<String> factors = factors(formula).toList();
        List<String> any = List.of(formula);
        for (String factor : factors.subList(1, factors.size())) {
            any = any.stream().flatMap(it -> variants(it, factor)).toList();
        }
        List<String> nearly =
                new ArrayList<>(variants(formula, factors.getLast()).toList());
        List.copyOf(nearly).forEach(it -> nearly.add(with(it, "86400", "100000")));
        nearly.add(factors.getFirst());
        return Stream.concat(
                nearly.stream().map(this::value),
                any.stream().map(this::value).filter(it -> it.inBaseUnits() >= DISTINCT));
    }

    private static Stream<String> variants(String formula, String factor) {
        return Stream.of(factor, "1", SHORTCUTS.getOrDefault(factor, factor))
                .distinct()
                .map(instead -> with(formula, factor, instead));
    }

    private static String with(String formula, String factor, String instead) {
        return FACTOR.matcher(formula)
                .replaceAll(it -> Matcher.quoteReplacement(it.group().equals(factor) ? instead : it.group()));
    }

    private static Stream<String> factors(String formula) {
        return FACTOR.matcher(formula).results().map(MatchResult::group).distinct();
    }

    private Quantity value(String formula) {
        return UnitCalculator.calculate(formula, names);
    }
}
