package onsite.migrations.estimates;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.migrations.estimates.NumberMention.Cue;
import onsite.systemdesign.estimates.CalculationStep;
import onsite.systemdesign.estimates.Estimate;

/// Picks the figure that the candidate gives as the answer. It goes by units and words, and never by the true value.
public final class EstimateChoice {
    static final Pattern PEAK =
            words("(?<!off.|before |non.)peak\\w*|busiest|busy hour|rush|spikes?|bursts?|evenings?");
    static final Pattern AVERAGE = words("averag\\w+|avg|normally|baseline|steady|off.peak|sustained|overnight");
    public static final Pattern COPIES = words("replica\\w*|copies|rf|backups?|indexes|overhead|compress\\w*");

    private static final Pattern TOTAL = words("total|overall|together|altogether|combined|in all|all in|answer|final");
    static final Pattern HARDWARE = words(
            "(?:server|machine|node|shard|partition|instance|host|gateway|gpu|worker|disk|drive|pod)s?|box(?:es)?");
    private static final Pattern CAPACITY = words(
            "fits?|handles?|can (?:do|take|serve|hold)|does|holds?|limit|good for|tops out|(?:well|way|far) (?:under|within|below)|nics?");
    private static final Pattern PROVISIONS = words("provision|(?:plan|design|size|budget) for");
    private static final Pattern KEY_SPACE = words("6[24]\\^\\d+|(?:characters|chars) (?:gives?|is)");
    private static final Pattern PER_MACHINE = words("(?:per|an?|each) (?:\\w+ )?" + HARDWARE.pattern());
    private static final Pattern UPPER_BOUND = Pattern.compile("(?i)(?:well )?(?:under|less than) ");
    private static final Pattern CONDITION = words("if|unless|in case|otherwise");
    private static final Pattern HYPOTHESIS =
            words("even (?:at|if|with)|if (?:we|it|traffic) (?:ever|grows?)|next year|someday");
    private static final Pattern RATE_WORDS = words("(?:[rqtw]ps|per|reqs?|requests).*");

    private final Estimate estimate;
    private final List<Figure> figures;
    private final EstimateFit fit;

    EstimateChoice(Estimate estimate, List<Figure> figures) {
        this.estimate = estimate;
        this.figures = figures;
        fit = new EstimateFit(estimate, figures);
    }

    private static Pattern words(String choices) {
        return Pattern.compile("(?i)\\b(?:" + choices + ")\\b");
    }

    /// One figure if the answer is clear, several if it could be any of them, and none if there's no answer yet.
    List<Figure> answers() {
        List<Figure> left = figures.stream()
                .filter(each -> fit.fits(each) && !fit.isInput(each))
                .toList();
        left = prefer(left, each -> !isRetracted(each));
        left = withoutAsides(left);
        left = prefer(left, each -> !isAverage(each));
        left = lastSteps(left);
        if (left.size() < 2 || left.getLast().mention().isAlternative()) {
            return left;
        }
        left = prefer(left, this::looksLikeResult);
        left = prefer(
                left, each -> !UPPER_BOUND.matcher(each.mention().before()).matches());
        left = mergeAnnouncement(left);
        return byLabel(left);
    }

    private boolean isRetracted(Figure figure) {
        return figures.stream()
                .flatMap(each -> Stream.concat(Stream.of(each), each.sources().stream()))
                .anyMatch(each -> each.comesAfter(figure) && each.mention().has(Cue.CORRECTS));
    }

    static boolean isAverage(Figure figure) {
        return figure.says(AVERAGE) && !figure.says(PEAK);
    }

    /// Leaves out what follows an answer only as a remark, with whatever is calculated from it.
    private List<Figure> withoutAsides(List<Figure> candidates) {
        return prefer(
                candidates,
                figure -> Stream.concat(
                                Stream.of(figure),
                                figure.sources().stream().limit(1).filter(each -> !each.isStated()))
                        .noneMatch(each -> isAside(each)
                                && candidates.stream()
                                        .anyMatch(answer -> each.comesAfter(answer)
                                                && looksLikeResult(answer)
                                                && !(isAverage(answer) && figure.says(PEAK)))));
    }

    static boolean isAside(Figure figure) {
        NumberMention mention = figure.mention();
        boolean isVariant =
                mention.isAlternative() && COPIES.matcher(mention.clause()).find();
        boolean isRemark = mention.inParentheses() && !figure.says(PEAK);
        boolean isCapacity = !figure.isCalculated()
                && (figure.says(CAPACITY)
                        || (figure.says(HARDWARE) && !figure.value().isNumber()));
        boolean followsCount = mention.before().equals(" ") && mention.hasNoun();
        boolean isShare = followsCount
                || (HARDWARE.matcher(mention.before()).find()
                        && mention.before().matches("(?s).* (?:of|at|with|each \\w+)[ ~]*"));
        boolean isKeySpace =
                KEY_SPACE.matcher(figure.calculation() + " " + mention.clause()).find();
        boolean isHypothetical = HYPOTHESIS.matcher(mention.clause()).find();
        return isVariant
                || isKeySpace
                || isHypothetical
                || isShare
                || isRemark
                || isCapacity
                || CONDITION.matcher(mention.after()).find();
    }

    /// Drops the intermediate results.
    private List<Figure> lastSteps(List<Figure> candidates) {
        List<Figure> relevant =
                prefer(candidates, figure -> candidates.stream().noneMatch(each -> goesBeyond(figure, each)));
        return relevant.stream()
                .filter(each -> relevant.stream()
                        .noneMatch(later -> later.sources().contains(each) && !mayBeRemark(later, each)))
                .toList();
    }

    /// Whether it follows a complete answer by a step that's only implied, as in `50 TB, 150 TB with 3 copies`.
    private boolean mayBeRemark(Figure figure, Figure answer) {
        List<Figure> since = Stream.concat(Stream.of(figure), figure.sources().stream())
                .filter(each -> !each.equals(answer) && !answer.sources().contains(each))
                .toList();
        boolean continues = since.stream()
                .anyMatch(each -> !each.isStated()
                        || each.says(PEAK)
                        || each.says(TOTAL)
                        || each.mention().has(Cue.ROUNDS)
                        || Arithmetic.isDuration(each.value())
                        || (!each.equals(figure)
                                && each.value().hasSameDimension(answer.value())
                                && !each.value().isNumber()));
        if (continues
                || (answer.value().isNumber() && !estimate.one().isNumber())
                || Arithmetic.error(answer.value(), figure.value()) <= CalculationStep.ROUNDING) {
            return false;
        }
        boolean shrinksLoad =
                estimate.load() && figure.value().inBaseUnits() < answer.value().inBaseUnits();
        boolean isComplete = (answer.equals(figures.getFirst()) || answer.says(PEAK)) && !countsSomethingElse(answer);
        return since.stream().anyMatch(each -> each.says(COPIES))
                || (isComplete && (countsSomethingElse(figure) || shrinksLoad));
    }

    private boolean countsSomethingElse(Figure figure) {
        String noun = RATE_WORDS.matcher(figure.mention().after()).replaceAll("");
        return figure.mention().hasNoun()
                && !noun.isBlank()
                && EstimateLabels.timesNamedIn(estimate, figure.label()) == 0;
    }

    /// Whether it starts from an answer, and says the same in bits, or moves on to another subject.
    private boolean goesBeyond(Figure figure, Figure answer) {
        if (!figure.sources().contains(answer)) {
            return false;
        }
        boolean isSame = Arithmetic.error(answer.value(), figure.value()) <= CalculationStep.ROUNDING;
        if (isSame
                && EstimateReasoning.isInBits(figure.text())
                && !EstimateReasoning.isInBits(answer.text())
                && !answer.value().isNumber()) {
            return true;
        }
        boolean isPartOfPeak = estimate.load()
                && answer.says(PEAK)
                && !figure.says(PEAK)
                && !answer.value().isNumber()
                && answer.value().hasSameDimension(figure.value())
                && figure.value().inBaseUnits() < answer.value().inBaseUnits();
        boolean sizesFleet = !estimate.one().isNumber()
                && !answer.value().isNumber()
                && figure.value().value() < answer.value().value() / 2
                && figure.sources().stream().anyMatch(each -> each.says(PER_MACHINE));
        boolean countsBits = estimate.unit().endsWith("B/s")
                && answer.value().bytes() == 1
                && figure.expression().equals(answer.text() + " × 8");
        if ((isPartOfPeak && !isSame) || sizesFleet || countsBits) {
            return true;
        }
        return fit.namesUnit(answer)
                && !fit.namesUnit(figure)
                && figure.isStated()
                && figure.mention().hasNoun()
                && !isSame;
    }

    private boolean looksLikeResult(Figure figure) {
        return !figure.value().isNumber()
                || figure.isCalculated()
                || fit.namesUnit(figure)
                || figure.says(PEAK)
                || figure.says(TOTAL)
                || figure.mention().concludes()
                || figure.mention().has(Cue.HEDGES)
                || continuesSeries(figure)
                || (figure.equals(figures.getFirst()) && figure.value().value() != 1);
    }

    /// Whether it's a bare number right after a similar one, as in `12 a second, 60 on a bad day`.
    private boolean continuesSeries(Figure figure) {
        int index = figures.indexOf(figure);
        NumberMention mention = figure.mention();
        return index > 0
                && mention.startsClause()
                && !mention.hasNoun()
                && !mention.after().matches(" (?:is|are) .*")
                && Arithmetic.error(figures.get(index - 1).value(), figure.value()) <= 10;
    }

    /// An answer that comes first stands, if the rest only leads up to it.
    private List<Figure> mergeAnnouncement(List<Figure> candidates) {
        Figure first = candidates.getFirst();
        List<Figure> rest = candidates.subList(1, candidates.size());
        boolean isExplained = justify(first) && first.sources().containsAll(rest);
        return isExplained ? List.of(first) : candidates;
    }

    /// Links an answer to the reasons that come after it.
    ///
    /// @return whether they lead to it
    boolean justify(Figure answer) {
        if (answer.isCalculated() || answer.mention().isAlternative()) {
            return false;
        }
        List<Figure> others = figures.stream()
                .filter(each -> !each.equals(answer) && !each.sources().contains(answer))
                .toList();
        Optional<Figure> same = others.reversed().stream()
                .filter(each -> each.isCalculated() && each.comesAfter(answer) && !isAverage(each))
                .filter(each -> Arithmetic.error(each.value(), answer.value()) <= CalculationStep.ROUNDING)
                .findFirst();
        List<Figure> reasons = EstimateReasoning.unused(others);
        return same.map(answer::repeat)
                .or(() -> ImpliedStep.find(reasons, answer)
                        .or(() -> ImpliedStep.find(reasons.reversed(), answer))
                        .or(() -> ImpliedStep.find(
                                Stream.concat(reasons.stream(), EstimateLabels.periods(estimate).stream())
                                        .toList(),
                                answer))
                        .map(step -> step.derive(answer)))
                .isPresent();
    }

    private List<Figure> byLabel(List<Figure> candidates) {
        Figure last = candidates.getLast();
        if (last.mention().has(Cue.ROUNDS) && !last.says(PROVISIONS)) {
            return List.of(last);
        }
        List<Figure> left = prefer(candidates, fit::namesUnit);
        List<Figure> rivals = left;
        left = prefer(left, each -> !last.mention().concludes() && isNamedAmong(each, rivals));
        left = prefer(left, each -> each.says(TOTAL) && isLargest(each, rivals));
        left = prefer(left, each -> each.equals(last) && isConclusion(last, rivals));
        // A rate after the peak may be one more term of the load.
        left = prefer(left, each -> isOnlyPeak(each, rivals) && (each.equals(last) || !estimate.load()));
        return prefer(left, each -> each.equals(last) && last.mention().before().contains("→") && !last.says(COPIES));
    }

    /// Whether it has the name of the rate in question, and the others are about something else.
    private boolean isNamedAmong(Figure figure, List<Figure> rivals) {
        if (estimate.load()
                || !estimate.unit().equals("/s")
                || EstimateLabels.timesNamedIn(estimate, figure.label()) == 0) {
            return false;
        }
        boolean eachHasItsMath = rivals.stream().allMatch(Figure::isCalculated);
        return eachHasItsMath
                || rivals.stream()
                        .filter(other -> !other.equals(figure))
                        .allMatch(other -> !other.says(PEAK)
                                && (countsSomethingElse(other) || other.label().contains(" for ")));
    }

    private static boolean isConclusion(Figure figure, List<Figure> rivals) {
        boolean isCount = figure.value().isNumber() && figure.mention().hasNoun();
        boolean mayBeRemark = figure.says(COPIES)
                || figure.says(PROVISIONS)
                || rivals.stream().anyMatch(figure.sources()::contains);
        return figure.mention().concludes() && !isCount && !mayBeRemark;
    }

    private static boolean isOnlyPeak(Figure figure, List<Figure> rivals) {
        long peaks = rivals.stream()
                .filter(each -> each.says(PEAK) && !each.says(AVERAGE))
                .count();
        return peaks <= 1 && figure.says(PEAK) && isLargest(figure, rivals);
    }

    private static boolean isLargest(Figure figure, List<Figure> all) {
        return all.stream()
                .allMatch(each -> each.value().value() <= figure.value().value());
    }

    private static List<Figure> prefer(List<Figure> figures, Predicate<Figure> test) {
        return figures.stream().anyMatch(test) ? figures.stream().filter(test).toList() : figures;
    }
}
