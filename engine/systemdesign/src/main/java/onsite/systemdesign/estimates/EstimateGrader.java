package onsite.systemdesign.estimates;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.ScaleParameters;

/// Grades estimates by order of magnitude. An error carried forward from an earlier estimate doesn't count twice.
public final class EstimateGrader {
    private static final Pattern TERM = Pattern.compile("[a-z]+|\\d{4,}");

    /// @param written empty if the candidate didn't estimate this
    /// @param right the true value
    /// @param calculation the derivation of the true value, such as `3M × 1,825 = 5.48B`
    /// @param consistent whether it follows from the candidate's own earlier numbers, even if these are wrong
    /// @param slip the common mistake that produces this number
    public record Grade(
            Estimate estimate,
            Optional<Quantity> written,
            Quantity right,
            String calculation,
            boolean close,
            boolean consistent,
            Optional<Estimate.CommonMistake> slip) {
        public boolean passes() {
            return close || consistent;
        }
    }

    private EstimateGrader() {}

    /// @param written the candidate's results by the id of the estimate
    public static List<Grade> of(DesignInterview interview, ScaleParameters scale, Map<String, Quantity> written) {
        Map<String, Quantity> truth = scale.names();
        Map<String, Quantity> own = scale.names();
        Map<String, String> formulas = new HashMap<>();
        var grades = new ArrayList<Grade>();
        for (Estimate estimate : interview.estimates()) {
            Quantity right = estimate.calculated(estimate.formula(), truth);
            Quantity following = estimate.calculated(estimate.formula(), own);
            String formula = spelled(estimate, truth, formulas);
            formulas.put(estimate.id(), formula);
            truth.put(estimate.id(), right);
            Optional<Quantity> result =
                    Optional.ofNullable(written.get(estimate.id())).map(estimate::inUnit);
            own.put(estimate.id(), result.filter(right::hasSameDimension).orElse(following));
            boolean close = result.filter(it -> estimate.isClose(it, right)).isPresent();
            boolean consistent =
                    result.filter(it -> estimate.isClose(it, following)).isPresent();
            Optional<Estimate.CommonMistake> slip = Optional.empty();
            if (result.isPresent() && !close && !consistent) {
                slip = estimate.slips().stream()
                        .filter(each -> isNear(result.get(), estimate.calculated(each.formula(), truth)))
                        .findFirst();
            }
            grades.add(new Grade(estimate, result, right, formula + " = " + right, close, consistent, slip));
        }
        return List.copyOf(grades);
    }

    /// @param texts what the candidate typed, by the id of the estimate
    public static List<Grade> ofTexts(DesignInterview interview, ScaleParameters scale, Map<String, String> texts) {
        var results = new HashMap<String, Quantity>();
        for (Estimate estimate : interview.estimates()) {
            CalculationStep.steps(texts.getOrDefault(estimate.id(), ""), results).reversed().stream()
                    .findFirst()
                    .flatMap(CalculationStep::result)
                    .ifPresent(result -> results.put(estimate.id(), estimate.inUnit(result)));
        }
        return of(interview, scale, results);
    }

    /// Substitutes numbers for the names in a formula. The load is a sum, so each of its terms is expanded.
    private static String spelled(Estimate estimate, Map<String, Quantity> truth, Map<String, String> formulas) {
        return TERM.matcher(estimate.formula().replace("*", "×").replace("/", "÷"))
                .replaceAll(term -> {
                    String name = term.group();
                    Quantity value = name.matches("\\d+") ? Quantity.of(Double.parseDouble(name)) : truth.get(name);
                    String words = value == null ? name : value.toString();
                    return Matcher.quoteReplacement(estimate.load() ? formulas.getOrDefault(name, words) : words);
                });
    }

    private static boolean isNear(Quantity written, Quantity slip) {
        double ratio = written.inBaseUnits() / slip.inBaseUnits();
        return written.hasSameDimension(slip) && ratio > 0.8 && ratio < 1.25;
    }
}
