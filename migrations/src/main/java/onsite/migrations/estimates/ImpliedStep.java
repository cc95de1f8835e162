package onsite.migrations.estimates;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.systemdesign.estimates.Quantity;

/// A step whose signs the candidate left out, as in `22 TB a year, so 150 TB for 7 years`. It's only filled in
/// from the candidate's own numbers and the length of a day or a year, and only if the arithmetic holds.
///
/// @param liberties how many divisions and constants it assumes
record ImpliedStep(String expression, Quantity value, List<Figure> inputs, int liberties) {
    private static final double TOLERANCE = 1.18;
    private static final int INPUTS_MAX = 6;
    private static final int LIBERTIES_MAX = 2;

    /// Nobody adds up terms that are further apart.
    private static final double TERM_RATIO_MAX = 500;

    /// Finds the step that explains a result with the most inputs and the fewest assumptions.
    static Optional<ImpliedStep> find(List<Figure> available, Figure result) {
        List<Figure> inputs = available.stream()
                .skip(Math.max(0, available.size() - INPUTS_MAX))
                .sorted(Comparator.comparing(ImpliedStep::isModifier))
                .toList();
        List<ImpliedStep> products = new ArrayList<>();
        List<ImpliedStep> sums = new ArrayList<>();
        for (Figure input : inputs) {
            products.addAll(
                    products.stream().flatMap(step -> step.scaledBy(input)).toList());
            if (!isModifier(input)) {
                sums.addAll(
                        sums.stream().flatMap(step -> step.plus(input).stream()).toList());
                var start = new ImpliedStep(input.text(), input.value(), List.of(input), 0);
                products.add(start);
                sums.add(start);
            }
        }
        return Stream.concat(sums.stream(), products.stream().flatMap(step -> step.withConversions(result.value())))
                .filter(step -> step.explains(result))
                .min(Comparator.comparingDouble(step -> step.cost(result.value())));
    }

    private static boolean isModifier(Figure figure) {
        return figure.isFactor() || Arithmetic.isDuration(figure.value());
    }

    private Stream<ImpliedStep> scaledBy(Figure input) {
        Quantity operand = input.value();
        if (liberties > LIBERTIES_MAX || operand.value() == 0 || operand.equals(Quantity.of(1))) {
            return Stream.empty();
        }
        ImpliedStep product = times(input.text(), operand, 0);
        if (Arithmetic.isDuration(operand) && operand.inBaseUnits() >= Quantity.Time.WEEK.seconds) {
            // Only amounts add up over weeks and years.
            return Stream.of(product.using(input));
        }
        if (input.isFactor() && input.says(EstimateChoice.PEAK)) {
            return Stream.of(product.using(input));
        }
        if (!input.text().endsWith("%")) {
            return Stream.of(product, dividedBy(input.text(), operand)).map(step -> step.using(input));
        }
        // A hit rate of 98% leaves 2%, and 20% of headroom makes 120%.
        Stream<ImpliedStep> relative = Stream.of(1 - operand.value(), 1 + operand.value())
                .map(share -> times(SpokenNumbers.format(share), Quantity.of(share), 1));
        return Stream.concat(Stream.of(product), relative).map(step -> step.using(input));
    }

    private Optional<ImpliedStep> plus(Figure input) {
        // In "7000 views and 35 bookings a second", the last term has the unit for all.
        boolean sharesUnit =
                value.isNumber() && input.value().bytes() == 0 && Arithmetic.isPer(input.value(), Quantity.Time.SECOND);
        if (!(sharesUnit || value.hasSameDimension(input.value()))
                || Arithmetic.error(value, input.value()) > TERM_RATIO_MAX) {
            return Optional.empty();
        }
        return Optional.of(new ImpliedStep(expression + " + " + input.text(), value.plus(input.value(), 1), inputs, 0)
                .using(input));
    }

    private Stream<ImpliedStep> withConversions(Quantity result) {
        boolean mayBeDaily = value.times().isEmpty() || Arithmetic.isPer(value, Quantity.Time.DAY);
        if (mayBeDaily
                && (Arithmetic.isPer(result, Quantity.Time.SECOND)
                        || (result.isNumber() && !value.times().isEmpty()))) {
            return Stream.of(
                    this, dividedBy("86,400", Quantity.of(86_400)), dividedBy("100,000", Quantity.of(100_000)));
        }
        boolean lacksDays = value.times().equals(Map.of(Quantity.Time.YEAR, 1))
                || (value.times().isEmpty() && Arithmetic.isPer(result, Quantity.Time.YEAR));
        return lacksDays ? Stream.of(this, times("365", Quantity.of(365), 1)) : Stream.of(this);
    }

    private ImpliedStep times(String text, Quantity factor, int liberty) {
        return new ImpliedStep(expression + " × " + text, value.times(factor).reduced(), inputs, liberties + liberty);
    }

    private ImpliedStep dividedBy(String text, Quantity divisor) {
        return new ImpliedStep(
                expression + " ÷ " + text, value.dividedBy(divisor).reduced(), inputs, liberties + 1);
    }

    private ImpliedStep using(Figure input) {
        return new ImpliedStep(
                expression,
                value,
                Stream.concat(inputs.stream(), Stream.of(input)).toList(),
                liberties);
    }

    private boolean explains(Figure result) {
        boolean calculates = inputs.size() + liberties > 1;
        return calculates
                && liberties <= LIBERTIES_MAX
                && value.bytes() == result.value().bytes()
                && Arithmetic.error(value, result.value()) <= TOLERANCE;
    }

    private double cost(Quantity result) {
        return Arithmetic.error(value, result) + 0.05 * liberties - 0.2 * inputs.size();
    }

    Figure derive(Figure result) {
        return result.deriveFrom(inputs, Arithmetic.equation(expression, result.text()));
    }
}
