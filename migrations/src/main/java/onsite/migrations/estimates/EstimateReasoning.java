package onsite.migrations.estimates;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.migrations.estimates.NumberMention.Cue;
import onsite.systemdesign.estimates.CalculationStep;
import onsite.systemdesign.estimates.Quantity;

/// Follows reasoning in words from number to number, and links each [Figure] to those that it comes from.
public final class EstimateReasoning {
    private static final double REPEATED = 1.02;

    /// "Call it" may round by this factor, to leave headroom.
    private static final double HEADROOM = 2;

    /// A bare number after a size has its unit, if they're within this factor.
    private static final double SIZE_GROWTH_MAX = 8;

    private static final int PEAK_FACTOR_MAX = 10;
    private static final double PEAK_TOLERANCE = 1.05;

    private final List<Figure> figures = new ArrayList<>();
    private final List<Figure> periods;

    private EstimateReasoning(List<Figure> periods) {
        this.periods = periods;
    }

    /// Every figure, in order.
    ///
    /// @param periods the durations that the question names, which the candidate needn't repeat
    /// @throws IllegalArgumentException with a sentence, if a step can't be evaluated
    public static List<Figure> figures(String text, List<Figure> periods) {
        var reasoning = new EstimateReasoning(periods);
        List<NumberMention> mentions = SpokenCorrections.apply(NumberMention.in(text));
        int start = 0;
        while (start < mentions.size()) {
            int end = start + 1;
            while (end < mentions.size() && continuesExpression(mentions.get(end))) {
                end++;
            }
            reasoning.read(
                    mentions.subList(start, end), mentions.stream().skip(end).findFirst());
            start = end;
        }
        return List.copyOf(reasoning.figures);
    }

    static List<Figure> unused(List<Figure> figures) {
        return figures.stream().filter(each -> !each.feedsAny(figures)).toList();
    }

    private static boolean continuesExpression(NumberMention mention) {
        return !mention.operator().isEmpty() && !mention.startsClause();
    }

    private void read(List<NumberMention> expression, Optional<NumberMention> next) {
        NumberMention first = expression.getFirst();
        if (!first.operator().isEmpty() && !figures.isEmpty()) {
            figures.add(continued(expression, next));
            return;
        }
        Figure start = link(first, expression.size() > 1 ? Optional.empty() : next, expression.size() > 1);
        // A stated result takes the place of the exact one.
        if (start.sources().stream()
                .findFirst()
                .filter(source -> isResultOf(start, source))
                .isPresent()) {
            figures.remove(start.sources().getFirst());
        }
        figures.add(start);
        if (expression.size() > 1) {
            figures.add(calculate(start, expression.subList(1, expression.size()), first));
        }
    }

    private static boolean isResultOf(Figure stated, Figure exact) {
        return !exact.isStated() && (agrees(exact, stated.value()) || convertsSize(exact));
    }

    /// Whether it converts between bits, bytes and their multiples by hand: `12.5 GB/s × 8 = 100 Gbps`.
    private static boolean convertsSize(Figure figure) {
        return figure.value().bytes() == 1 && figure.expression().matches(".* (?:[×÷] 8(?: bits)?|÷ 1,?0(?:00|24))");
    }

    /// Applies operands to an earlier figure: the one that gives the stated result, or else the latest.
    private Figure continued(List<NumberMention> operands, Optional<NumberMention> next) {
        NumberMention first = operands.getFirst();
        List<Figure> starts = figures.reversed().stream()
                .filter(each -> !each.isFactor() && !Arithmetic.isDuration(each.value()))
                .filter(each -> each.isCalculated()
                        || !each.mention().has(Cue.EXPLAINS)
                        || each.mention().startsClause()
                        || each.equals(figures.getFirst()))
                .toList();
        Figure latest = calculate(starts.isEmpty() ? figures.getLast() : starts.getFirst(), operands, first);
        if (next.isPresent() && next.get().operator().isEmpty() && "×÷".contains(first.operator())) {
            for (Figure start : starts) {
                Figure result = calculate(start, operands, first);
                if (agrees(result, next.get().value())) {
                    return result;
                }
            }
        }
        return SpokenCorrections.corrects(first) ? latest.objectTo("What do you get after that correction?") : latest;
    }

    private Figure calculate(Figure start, List<NumberMention> operands, NumberMention first) {
        List<Figure> inputs = new ArrayList<>(List.of(start));
        String expression = start.text();
        for (NumberMention operand : operands) {
            // In "500 + 5% of 500" and "500 + 3x 500", the factor belongs to the next number.
            boolean scalesNext = operand.isFactor() && operand.after().matches(" ?[×*] ?");
            expression = scalesNext
                    ? expression + " " + operand.operator() + " " + operand.text()
                    : Arithmetic.extend(expression, operand.operator(), operand);
            unused(figures).stream()
                    .filter(each -> Arithmetic.error(each.value(), operand.value()) <= REPEATED)
                    .forEach(inputs::add);
        }
        boolean startsFromNumber = first.operator().isEmpty();
        String lead =
                startsFromNumber ? EstimateChoice.AVERAGE.matcher(first.label()).replaceAll("") : first.label();
        String label = lead + " " + operands.getLast().label();
        return Figure.calculated(expression, inputs, first, label);
    }

    /// Finds out where a stated number comes from.
    private Figure link(NumberMention said, Optional<NumberMention> next, boolean startsExpression) {
        if (figures.isEmpty() || said.isFactor() || Arithmetic.isDuration(said.value())) {
            return Figure.stated(said);
        }
        Figure last = figures.getLast();
        boolean isCount =
                last.mention().isPerItem() && implied(Figure.stated(said), next).isPresent();
        NumberMention mention = startsExpression || isCount ? said : withOmittedUnit(said, last);
        Figure stated = Figure.stated(mention);
        if (!last.isStated() && restates(mention, last)) {
            return restatement(mention, last);
        }
        if (convertsSize(last)
                && isInBits(mention.text())
                && agrees(last, stated.value().times(Quantity.of(Byte.SIZE)))) {
            return stated.deriveFrom(List.of(last), Arithmetic.equation(last.text() + " ÷ 8", stated.text()));
        }
        Optional<Figure> linked = implied(stated, next)
                .filter(each -> each.sources().contains(last) && !mention.has(Cue.CORRECTS))
                .or(() -> restates(mention, last) ? Optional.of(restatement(mention, last)) : Optional.empty())
                .or(() -> repetition(mention))
                .or(() -> implied(stated, next))
                .or(() -> scaled(mention, last));
        boolean isResult = !last.isStated() && mention.followsEquals() && !mention.startsClause();
        if (isResult && linked.filter(each -> each.sources().contains(last)).isEmpty() && !startsExpression) {
            return stated.deriveFrom(List.of(last), List.of(stated.text()))
                    .objectTo("%s is %s, not %s.".formatted(last.expression(), last.value(), stated.value()));
        }
        return linked.orElse(stated);
    }

    /// In `51 TB, call it 60`, the 60 is in terabytes.
    private NumberMention withOmittedUnit(NumberMention mention, Figure last) {
        Figure model = figures.reversed().stream()
                .filter(each -> !each.isFactor() && !Arithmetic.isDuration(each.value()))
                .findFirst()
                .orElse(last);
        boolean refersBack = mention.concludes()
                || mention.isAlternative()
                || mention.followsEquals()
                || model.value().bytes() == 1;
        boolean mayBePeakFactor = EstimateChoice.PEAK.matcher(mention.clause()).find()
                && model.isStated()
                && model.value().bytes() == 0;
        boolean followsPreposition = mention.before()
                .matches("(?s).* (?:(?<!(?:plan|provision|budget) )for|after|in|year|across|on|of|(?<!go )with) ");
        if (!refersBack
                || mayBePeakFactor
                || followsPreposition
                || mention.hasNoun()
                || !mention.text().matches(SpokenNumbers.DIGITS)) {
            return mention;
        }
        NumberMention completed = mention.withText(model.text().replaceFirst(SpokenNumbers.DIGITS, mention.text()));
        double limit = model.value().bytes() == 1 && !mention.followsEquals()
                ? SIZE_GROWTH_MAX
                : mention.has(Cue.ROUNDS) ? HEADROOM : CalculationStep.ROUNDING;
        boolean isPerSecondOrNoRate =
                model.value().times().isEmpty() || Arithmetic.isPer(model.value(), Quantity.Time.SECOND);
        boolean mayInherit = isPerSecondOrNoRate || mention.has(Cue.ROUNDS) || !model.isStated();
        return mayInherit && Arithmetic.error(model.value(), completed.value()) <= limit ? completed : mention;
    }

    /// Whether it rounds the previous figure, or converts it to other units.
    private static boolean restates(NumberMention mention, Figure last) {
        Quantity value = mention.value();
        boolean converts = value.hasSameDimension(last.value())
                && (!last.value().times().equals(value.times()) || isInBits(mention.text()) != isInBits(last.text()));
        boolean equates = mention.followsEquals() && !mention.startsClause();
        boolean rounds = !mention.isAlternative() && (equates || mention.concludes() || !last.isStated());
        return (converts || rounds) && !last.isFactor() && agrees(last, value);
    }

    static boolean isInBits(String amount) {
        return amount.contains("bit") || amount.contains("bps");
    }

    private static boolean agrees(Figure known, Quantity stated) {
        Quantity value = known.value();
        if (known.isStated()) {
            return (stated.isNumber() || value.isNumber() || value.bytes() == stated.bytes())
                    && Arithmetic.error(value, stated) <= CalculationStep.ROUNDING;
        }
        // The calculation may convert units by hand: "20 GB/day × 30 = 600 GB/month".
        return Math.min(Arithmetic.error(value, stated), Arithmetic.error(value, Quantity.of(stated.value())))
                <= CalculationStep.ROUNDING;
    }

    private static Figure restatement(NumberMention mention, Figure source) {
        return Figure.stated(mention, source.label() + " " + mention.label()).repeat(source);
    }

    private Optional<Figure> repetition(NumberMention mention) {
        double tolerance = mention.concludes() ? CalculationStep.ROUNDING : REPEATED;
        Quantity value = mention.value();
        boolean isConverted = convertsSize(figures.getLast());
        return figures.reversed().stream()
                .filter(each -> !each.isFactor() && each.value().bytes() == value.bytes())
                .filter(each ->
                        Arithmetic.error(each.value(), value) <= (isConverted ? CalculationStep.ROUNDING : tolerance))
                .findFirst()
                .map(source -> isConverted
                        ? Figure.stated(mention)
                                .deriveFrom(
                                        List.of(figures.getLast(), source),
                                        Arithmetic.equation(source.text(), mention.text()))
                        : restatement(mention, source));
    }

    private Optional<Figure> implied(Figure stated, Optional<NumberMention> next) {
        NumberMention mention = stated.mention();
        boolean isPremise =
                !mention.startsClause() && mention.before().matches("(?is).*\\b(?:has|have|with|across|if|of|on) ");
        if (mention.isAlternative()
                || mention.isPerItem()
                || (isPremise && mention.hasNoun() && stated.value().isNumber())) {
            return Optional.empty();
        }
        List<Figure> ahead = next
                .filter(it -> it.operator().isEmpty() && !it.startsClause())
                .filter(it -> it.isFactor() || Arithmetic.isDuration(it.value()))
                .map(Figure::stated)
                .stream()
                .toList();
        List<Figure> fresh =
                Stream.concat(unused(figures).stream(), ahead.stream()).toList();
        boolean isAfterCorrection =
                figures.stream().anyMatch(each -> each.mention().has(Cue.CORRECTS));
        return ImpliedStep.find(fresh, stated)
                .or(() -> ImpliedStep.find(fresh.reversed(), stated)
                        .filter(step -> step.inputs().size() == 2))
                .or(() -> ImpliedStep.find(
                        Stream.concat(fresh.stream(), periods.stream()).toList(), stated))
                .or(() -> ImpliedStep.find(
                                figures.stream()
                                        .filter(each ->
                                                isAfterCorrection || each.isCalculated() || !each.feedsAny(figures))
                                        .toList(),
                                stated)
                        .filter(step -> step.inputs().size() == 2 && step.liberties() == 0))
                .map(step -> step.derive(Figure.stated(mention)));
    }

    /// Fills in a factor that wasn't said: generous rounding, or a peak that's a whole multiple of the average.
    private static Optional<Figure> scaled(NumberMention mention, Figure last) {
        Figure stated = Figure.stated(mention);
        double ratio = stated.value().value() / last.value().value();
        boolean isComparable = stated.value().isNumber()
                || last.value().isNumber()
                || stated.value().times().equals(last.value().times());
        if (!isComparable
                || !last.isCalculated()
                || mention.isAlternative()
                || !(ratio > 1 && ratio <= PEAK_FACTOR_MAX)) {
            return Optional.empty();
        }
        boolean isPeak = stated.says(EstimateChoice.PEAK)
                && Arithmetic.error(Quantity.of(Math.rint(ratio)), Quantity.of(ratio)) <= PEAK_TOLERANCE;
        if (!isPeak && !(mention.has(Cue.ROUNDS) && ratio <= HEADROOM)) {
            return Optional.empty();
        }
        String expression = last.text() + " × " + Quantity.of(isPeak ? Math.rint(ratio) : ratio);
        return Optional.of(stated.deriveFrom(List.of(last), Arithmetic.equation(expression, stated.text())));
    }
}
