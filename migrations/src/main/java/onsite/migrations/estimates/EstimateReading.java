package onsite.migrations.estimates;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.estimates.CalculationStep;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.estimates.Quantity;

/// How the text of an estimate is read. Formulas stay as they are, and reasoning in words becomes formulas.
///
/// @param calculation as [CalculationStep] reads it; empty if there's an objection
/// @param objection names a wrong step, or asks which of two results is meant; may be empty
/// @param lacksResult whether the objection asks for the result
public record EstimateReading(String calculation, String objection, boolean lacksResult) {
    private static final Pattern WORD = Pattern.compile("\\p{L}+");
    private static final Pattern FORMULA_WORD =
            Pattern.compile("(?i)[ex]|" + SpokenUnits.SCALE + "|" + SpokenUnits.SIZE + "|" + SpokenUnits.TIME);
    private static final Pattern UNFINISHED = Pattern.compile(
            "(?i)[×*][^\\d]*$|[÷/+] ?$|(?:÷ by|\\+ (?:them|those|up)|\\b(?:sorry|no wait|wait no|scratch that)\\b)[^\\d]*$"
                    + "|\\b(?:tens|hundreds|several) (?:of )?\\d");

    private record Input(String text, Estimate estimate, Map<String, Quantity> names) {}

    /// A replay reads every field again after each edit, and a sentence takes milliseconds.
    private static final Map<Input, EstimateReading> CACHE = new ConcurrentHashMap<>();

    private static final int CACHED_MAX = 4_096;

    EstimateReading(String calculation, String objection) {
        this(calculation, objection, false);
    }

    /// @param names the results of earlier estimates
    public static EstimateReading of(String text, Estimate estimate, Map<String, Quantity> names) {
        if (CACHE.size() > CACHED_MAX) {
            CACHE.clear();
        }
        return CACHE.computeIfAbsent(
                new Input(text, estimate, Map.copyOf(names)),
                input -> read(input.text(), input.estimate(), input.names()));
    }

    private static EstimateReading read(String text, Estimate estimate, Map<String, Quantity> names) {
        try {
            return formula(text, names)
                    .map(formula -> new EstimateReading(formula, ""))
                    .orElseGet(() -> ofProse(text, estimate));
        } catch (IllegalArgumentException e) {
            return new EstimateReading("", String.valueOf(e.getMessage()));
        }
    }

    /// The text as a formula, if it has no words besides units, or if it refers to a result by name.
    private static Optional<String> formula(String text, Map<String, Quantity> names) {
        String digits = SpokenMath.inDigits(text);
        boolean hasWords = WORD.matcher(digits)
                .results()
                .anyMatch(word -> !FORMULA_WORD.matcher(word.group()).matches());
        List<CalculationStep> steps = CalculationStep.steps(digits, names);
        if (steps.isEmpty()
                || (!hasWords && steps.stream().allMatch(step -> step.result().isPresent()))) {
            return Optional.of(digits);
        }
        return Stream.of(SpokenMath.inSigns(text), digits, text)
                .filter(each -> usesNames(each, names))
                .findFirst();
    }

    private static boolean usesNames(String text, Map<String, Quantity> names) {
        List<CalculationStep> steps = CalculationStep.steps(text, names);
        return !steps.isEmpty()
                && steps.getLast().result().isPresent()
                && steps.stream()
                        .filter(step -> step.result().isPresent())
                        .anyMatch(step -> CalculationStep.steps(step.text(), Map.of())
                                .getLast()
                                .result()
                                .isEmpty());
    }

    public static EstimateReading ofProse(String text, Estimate estimate) {
        try {
            List<Figure> figures = EstimateReasoning.figures(text, EstimateLabels.periods(estimate));
            List<Figure> answers = new EstimateCompletion(estimate, figures).answers();
            if (answers.isEmpty() || isUnfinished(text, answers.getLast())) {
                return new EstimateReading("", "What does that come to for “%s”?".formatted(estimate.label()), true);
            }
            List<String> readings = answers.stream()
                    .map(each -> estimate.words(each.value()))
                    .distinct()
                    .toList();
            if (readings.size() > 1) {
                return new EstimateReading("", "Do you mean " + String.join(" or ", readings) + "?");
            }
            Figure answer = answers.getLast();
            return new EstimateReading(answer.mistake().isEmpty() ? answer.calculation() : "", answer.mistake());
        } catch (IllegalArgumentException e) {
            return new EstimateReading("", String.valueOf(e.getMessage()));
        }
    }

    /// Whether an operand is missing, as in `116/s times the peak factor` or `users × 3`.
    private static boolean isUnfinished(String text, Figure answer) {
        boolean lacksFirstOperand =
                !NumberMention.in(text).getFirst().operator().isEmpty()
                        && (!answer.isStated() || !answer.mention().operator().isEmpty());
        return lacksFirstOperand || UNFINISHED.matcher(SpokenMath.inSigns(text)).find();
    }

    /// Turns the candidate's texts into formulas, by the id of the estimate.
    public static Map<String, String> calculations(DesignInterview interview, Map<String, String> texts) {
        Map<String, String> calculations = new HashMap<>();
        Map<String, Quantity> names = new HashMap<>();
        for (Estimate estimate : interview.estimates()) {
            EstimateReading reading = of(texts.getOrDefault(estimate.id(), ""), estimate, names);
            calculations.put(estimate.id(), reading.calculation());
            reading.result(names).ifPresent(result -> names.put(estimate.id(), estimate.inUnit(result)));
        }
        return calculations;
    }

    public List<CalculationStep> steps(Map<String, Quantity> names) {
        return objection.isEmpty()
                ? CalculationStep.steps(calculation, names)
                : List.of(new CalculationStep("", Optional.empty(), objection));
    }

    public Optional<Quantity> result(Map<String, Quantity> names) {
        return steps(names).reversed().stream().findFirst().flatMap(CalculationStep::result);
    }
}
