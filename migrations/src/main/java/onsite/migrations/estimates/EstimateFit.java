package onsite.migrations.estimates;

import static onsite.migrations.estimates.EstimateChoice.HARDWARE;
import static onsite.migrations.estimates.EstimateChoice.PEAK;

import java.util.List;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.estimates.Quantity;

/// Tells the figures that could answer an estimate from its inputs, and from those with other units.
public record EstimateFit(Estimate estimate, List<Figure> figures) {
    /// Whether it has the units of the estimate, or may have left them out.
    public boolean fits(Figure figure) {
        Quantity value = figure.value();
        Quantity unit = estimate.one();
        if (figure.isFactor() || (figure.isStated() && figure.mention().isPerItem() && !isAboutOneItem())) {
            return false;
        }
        if (value.isNumber()) {
            // One size over another is a ratio, and so is one rate over another.
            boolean isRatio = !unit.isNumber()
                    && figure.calculation().matches("(?s).*(?:B|/s) ÷ [^\n=×÷]*(?:B|/s)(?: = [^\n]*)?");
            return !isRatio && (countsHardware() || !isHardware(figure));
        }
        if (value.bytes() != unit.bytes()) {
            // The size of a record may have no unit.
            return value.bytes() == 0
                    && !figure.isStated()
                    && Arithmetic.isPer(value, Quantity.Time.SECOND)
                    && !unit.times().isEmpty();
        }
        if (!unit.times().isEmpty()) {
            boolean isShort =
                    Arithmetic.isPer(value, Quantity.Time.SECOND) || Arithmetic.isPer(value, Quantity.Time.MINUTE);
            return isShort
                    || (!figure.isStated()
                            && (Arithmetic.isRate(value) || figure.expression().contains("÷")));
        }
        // In "60 GB/day × 30", the time unit is left over.
        boolean hasLeftoverUnit = !figure.isStated() && figure.expression().matches(".*[×÷] [\\d,.]+k?(?: [×÷] .*)?");
        return value.times().isEmpty() || hasLeftoverUnit || coversPeriod(value);
    }

    private boolean isAboutOneItem() {
        return estimate.label().startsWith("One ") || estimate.label().contains(" 1 of ");
    }

    /// Whether it's an amount for the very period in question, such as `1 TB a month` for 30 days.
    private boolean coversPeriod(Quantity rate) {
        return EstimateLabels.periods(estimate).stream()
                .map(period -> rate.times(period.value()).reduced())
                .anyMatch(
                        total -> total.times().isEmpty() && Arithmetic.error(total, Quantity.of(rate.value())) < 1.05);
    }

    private boolean countsHardware() {
        return HARDWARE.matcher(estimate.unit()).find();
    }

    private static boolean isHardware(Figure figure) {
        String words = figure.mention().hasNoun()
                ? figure.mention().after().replaceFirst(" (?:on|at|for|per|across|is|to) .*", "")
                : figure.mention().before();
        boolean isNamed = figure.mention().hasNoun()
                || (words.matches("(?s).*s ?[:=][ ~]*") && figure.mention().startsClause());
        return figure.isStated() && isNamed && HARDWARE.matcher(words).find();
    }

    /// Whether it only goes into the answer: a count of users, the size of a record, or one day's data.
    boolean isInput(Figure figure) {
        Quantity value = figure.value();
        if (figures.size() == 1 || namesUnit(figure)) {
            return false;
        }
        boolean grows = figures.stream()
                .anyMatch(each -> each.sources().contains(figure)
                        && !fits(each)
                        && each.value().bytes() >= value.bytes()
                        && each.value().value() > 2 * value.value());
        if (!value.isNumber()) {
            boolean isRecordSize = !figure.isCalculated()
                    && value.value() < Math.min(1e7, estimate.one().value() / 100);
            return value.times().isEmpty() && (grows || isRecordSize);
        }
        if (estimate.one().bytes() == 1) {
            return figure.feedsAny(figures)
                    || (figure.isStated() && figure.mention().hasNoun())
                    || !(figure.isCalculated() || figure.mention().concludes());
        }
        if (figure.isCalculated()) {
            return false;
        }
        boolean isNamed = !countsHardware() && EstimateLabels.timesNamedIn(estimate, figure.label()) > 0;
        boolean countsOtherThings =
                figure.mention().hasNoun() && !(isNamed && (estimate.one().isNumber() || figure.says(PEAK)));
        boolean sizesHardware = estimate.one().isNumber()
                && !countsHardware()
                && figures.stream().anyMatch(EstimateFit::isHardware);
        boolean opensWithCount = estimate.one().isNumber()
                && !countsHardware()
                && figure.equals(figures.getFirst())
                && figures.stream().skip(1).allMatch(each -> each.value().equals(Quantity.of(1)));
        boolean isOperand = figure.feedsAny(figures)
                && !isNamed
                && !figure.says(PEAK)
                && !figure.mention().clause().contains("1 copy");
        return !opensWithCount && !sizesHardware && (countsOtherThings || isOperand);
    }

    boolean namesUnit(Figure figure) {
        if (countsHardware()) {
            return isHardware(figure);
        }
        return estimate.one().isNumber()
                && figure.isStated()
                && figure.mention().hasNoun()
                && figure.mention().after().contains(" " + estimate.unit().replaceFirst("(?<=.{4}).*", ""));
    }
}
