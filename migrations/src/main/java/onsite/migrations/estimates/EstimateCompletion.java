package onsite.migrations.estimates;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.migrations.estimates.NumberMention.Cue;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.estimates.Quantity;

/// Finishes reasoning that stops before its last product, such as `20 GB a day for 7 years`.
public record EstimateCompletion(Estimate estimate, List<Figure> figures) {
    /// The answer, or the readings to choose from; empty if there's none.
    public List<Figure> answers() {
        var choice = new EstimateChoice(estimate, figures);
        List<Figure> answers = choice.answers();
        if (answers.isEmpty()) {
            return productOfInputs().stream().toList();
        }
        if (answers.size() > 1) {
            return answers;
        }
        Figure answer = answers.getFirst();
        choice.justify(answer);
        return figures.stream().anyMatch(each -> isUnexplained(each, answer)) ? List.of() : withLooseFactors(answer);
    }

    /// Whether the text ends in a bare number that nothing accounts for, and that may be the real answer.
    private boolean isUnexplained(Figure figure, Figure answer) {
        NumberMention mention = figure.mention();
        boolean isBare = figure.value().isNumber() && !figure.isFactor() && !mention.hasNoun() && !mention.isPerItem();
        return isBare
                && figure.equals(figures.getLast())
                && figure.comesAfter(answer)
                && !figure.isCalculated()
                && figure.sources().isEmpty()
                && !figure.feedsAny(figures)
                && (mention.followsEquals() || mention.concludes())
                && !EstimateChoice.isAside(figure)
                && !EstimateChoice.isAverage(figure);
    }

    /// Multiplies the numbers that are left, if their units leave no other way to get the estimate's.
    private Optional<Figure> productOfInputs() {
        List<Figure> inputs = EstimateReasoning.unused(figures);
        long counts = inputs.stream()
                .filter(each -> each.value().isNumber() && !each.isFactor())
                .count();
        boolean isUnclear = inputs.stream()
                        .anyMatch(each -> each.mention().concludes() && !each.equals(inputs.getFirst()))
                || inputs.stream().anyMatch(each -> each.mention().isAlternative() || EstimateChoice.isAside(each));
        boolean countLeads =
                counts == 0 || (counts == 1 && inputs.getFirst().value().isNumber());
        if (inputs.size() < 2 || isUnclear || !countLeads || inputs.stream().allMatch(Figure::isFactor)) {
            return Optional.empty();
        }
        boolean lacksPeriod = !EstimateLabels.periods(estimate).isEmpty()
                && inputs.stream().noneMatch(each -> Arithmetic.isDuration(each.value()));
        boolean hasOddFactor = !estimate.one().isNumber()
                && inputs.stream().anyMatch(each -> each.isFactor() && !each.says(EstimateChoice.PEAK));
        Figure product = product(inputs);
        return lacksPeriod || hasOddFactor || !product.value().hasSameDimension(estimate.one())
                ? Optional.empty()
                : Optional.of(product);
    }

    /// Handles factors that the candidate mentions, but applies to nothing.
    private List<Figure> withLooseFactors(Figure answer) {
        List<Figure> loose = EstimateReasoning.unused(figures).stream()
                .filter(each -> isLooseFactor(each, answer))
                .toList();
        if (loose.isEmpty()) {
            return List.of(answer);
        }
        Figure product =
                product(Stream.concat(Stream.of(answer), loose.stream()).toList());
        NumberMention factor = loose.getFirst().mention();
        boolean isPeak = loose.size() == 1
                && loose.getFirst().says(EstimateChoice.PEAK)
                && !factor.text().endsWith("%");
        boolean lacksPeak = EstimateChoice.isAverage(answer) || answer.isCalculated();
        // In "7k reads a second, 2% miss", the factor names what's asked for.
        boolean namesEstimate = loose.size() == 1
                && EstimateLabels.timesNamedIn(estimate, factor.after()) > 0
                && (factor.isPerItem() || factor.text().endsWith("%"))
                && answer.equals(figures.getFirst())
                && answer.mention().hasNoun()
                && !estimate.load();
        boolean isCertain =
                ((isPeak && lacksPeak) || namesEstimate) && !factor.has(Cue.CORRECTS) && !factor.isAlternative();
        return isCertain ? List.of(product) : List.of(answer, product);
    }

    private static boolean isLooseFactor(Figure figure, Figure answer) {
        NumberMention mention = figure.mention();
        boolean isPeak = figure.says(EstimateChoice.PEAK);
        boolean isPerItem = figure.isStated()
                && figure.value().isNumber()
                && mention.isPerItem()
                && !answer.value().isNumber()
                && (figure.value().value() <= 100 || mention.hasNoun());
        boolean isApplied =
                answer.sources().stream().anyMatch(each -> each.text().equals(figure.text()))
                        || answer.calculation().matches("(?s).*× " + Pattern.quote(figure.text()) + "(?![\\d.,]).*");
        if (!(figure.isFactor() || isPerItem) || isApplied) {
            return false;
        }
        if (isPeak && EstimateChoice.isAverage(answer)) {
            return true;
        }
        boolean leadsIn = answer.comesAfter(figure)
                && mention.clause().equals(answer.mention().clause());
        if (leadsIn && !answer.isCalculated()) {
            return !isPeak && !answer.mention().followsEquals();
        }
        if (mention.has(Cue.CORRECTS)) {
            return figure.comesAfter(answer);
        }
        boolean describesAnswer = mention.has(Cue.EXPLAINS)
                || (answer.says(EstimateChoice.PEAK) && isPeak)
                || (!mention.startsClause() && !isPerItem && !(isPeak && answer.isCalculated()));
        boolean isBreakdown = figure.text().endsWith("%") && mention.after().matches(" (?:are )?(?:reads|writes) ?");
        return figure.comesAfter(answer)
                && !isBreakdown
                && !mention.after().contains("seconds")
                && !describesAnswer
                && !EstimateChoice.isAside(figure);
    }

    private static Figure product(List<Figure> factors) {
        String expression = factors.stream().map(Figure::text).collect(Collectors.joining(" × "));
        Quantity value = Arithmetic.evaluate(expression);
        String perSecond = Arithmetic.isPer(value, Quantity.Time.DAY) ? " ÷ 86,400" : "";
        return Figure.calculated(
                expression + perSecond,
                factors,
                factors.getLast().mention(),
                factors.getFirst().label());
    }
}
