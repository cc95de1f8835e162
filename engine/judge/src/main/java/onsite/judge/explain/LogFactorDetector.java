package onsite.judge.explain;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement.ComplexityClaim;
import onsite.exercise.Judgement.ComplexityClaim.Outcome;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Submission;
import onsite.judge.source.SourceText;

/// Tells O(n) from O(n log n), which timings can't: log n grows by a tenth when n doubles, less than CPU cache effects
/// add.
///
/// Inspects the source instead. If it sorts a whole parameter, there is a log factor. If it has nothing that could take
/// logarithmic time, such as sorting, halving or recursion, there is none. Otherwise a claim stays unconfirmed.
public final class LogFactorDetector {
    /// Maps each class to the same class times log n.
    private static final Map<ComplexityClass, ComplexityClass> WITH = Map.of(
            ComplexityClass.CONSTANT, ComplexityClass.LOGARITHMIC,
            ComplexityClass.LINEAR, ComplexityClass.LINEARITHMIC,
            ComplexityClass.QUADRATIC, ComplexityClass.QUADRATIC_LOG);

    /// Sorting, and structures that keep their elements in order.
    private static final Pattern ORDER =
            Pattern.compile("(?i)sort|heap|PriorityQueue|Tree(?:Map|Set)|SkipList|bisect|binary_?Search"
                    + "|priority_queue|_bound\\b|equal_range|(?-i:\\b(?:multi)?(?:map|set)\\s*<)");

    /// Matches code that halves, doubles, or iterates over digits.
    private static final Pattern HALVING =
            Pattern.compile("/=?\\s*\\(?\\w|>>|<<|\\*=|\\*\\s*2\\b|\\b2\\s*\\*|(?i)\\blog|bit_?length|oneBit|"
                    + "Zeros\\(|&\\s*\\(?\\s*-|sort\\.Search");

    private static final Pattern SORTED =
            Pattern.compile("(?:Arrays|Collections)\\.sort\\(\\s*(\\w+)\\s*(?:\\)|,\\s*(?:\\(|\\w+\\s*->|[A-Z]))"
                    + "|\\bsort\\.(?:Ints|Strings|Slice|SliceStable)\\(\\s*(\\w+)\\s*[,)]"
                    + "|\\bslices\\.Sort\\w*\\(\\s*(\\w+)\\s*[,)]"
                    + "|\\b(?:stable_)?sort\\(\\s*(\\w+)\\.r?begin\\(\\)\\s*,\\s*\\w+\\.r?end\\(\\)\\s*[,)]"
                    + "|\\branges::(?:stable_)?sort\\(\\s*(\\w+)\\s*[,)]"
                    + "|\\bsorted\\(\\s*(\\w+)\\s*[,)]"
                    + "|\\b(\\w+)\\.sort\\(");

    private final SourceText source;

    private LogFactorDetector(Submission submission) {
        source = SourceText.of(submission);
    }

    /// Tells which parameters grow with the test size.
    @FunctionalInterface
    public interface Parameters {
        /// Whether the parameter at this index grows with n.
        boolean grows(int place);
    }

    /// The number of elements in an argument.
    ///
    /// @param input canonical JSON, a list of arguments
    public static int length(String input, int place) {
        JsonNode argument = InputShrinker.parsed(input).path(place);
        return argument.isTextual() ? argument.textValue().length() : argument.size();
    }

    /// Refines a measured complexity and the check of the candidate's claim by inspecting the source.
    public static MeasuredComplexity settled(MeasuredComplexity found, Submission submission, Parameters parameters) {
        boolean open = found.measured().filter(LogFactorDetector::hasTwin).isPresent()
                || found.statement().filter(each -> !each.others().isEmpty()).isPresent();
        if (!open) {
            return found;
        }
        var code = new LogFactorDetector(submission);
        boolean sorts = code.sortsAParameter(parameters);
        boolean could = sorts || code.couldTakeLogarithmicTime();
        Optional<ComplexityClass> measured = found.measured().map(each -> named(each, sorts, could));
        return new MeasuredComplexity(
                found.expected(),
                measured,
                found.exponent(),
                found.points(),
                found.statement().map(each -> settled(each, found.expected(), sorts, could)),
                found.memory(),
                found.timesReference());
    }

    private static boolean hasTwin(ComplexityClass growth) {
        return WITH.containsKey(growth) || WITH.containsValue(growth);
    }

    private static ComplexityClass named(ComplexityClass measured, boolean sorts, boolean could) {
        if (measured == ComplexityClass.LINEAR && sorts) {
            return ComplexityClass.LINEARITHMIC;
        }
        return could || measured == ComplexityClass.LOGARITHMIC ? measured : without(measured);
    }

    private static ComplexityClass without(ComplexityClass growth) {
        return WITH.entrySet().stream()
                .filter(each -> each.getValue() == growth)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(growth);
    }

    private static ComplexityClaim settled(
            ComplexityClaim statement, ComplexityClass expected, boolean sorts, boolean could) {
        ComplexityClass stated = statement.stated();
        if (statement.outcome() != Outcome.CONFIRMED || statement.others().isEmpty()) {
            return statement;
        }
        ComplexityClass least = without(stated);
        ComplexityClass twin = least == stated ? WITH.getOrDefault(stated, stated) : least;
        if (!statement.others().equals(List.of(twin))) {
            return new ComplexityClaim(stated, Outcome.NOT_CLEAR, statement.others());
        }
        Optional<ComplexityClass> truth = Optional.empty();
        if (sorts && least == ComplexityClass.LINEAR) {
            truth = Optional.of(ComplexityClass.LINEARITHMIC);
        } else if (!could) {
            truth = Optional.of(least);
        } else if (stated == expected && stated != least) {
            truth = Optional.of(stated); // the package and the code both say so
        }
        return truth.map(growth -> growth == stated
                        ? new ComplexityClaim(stated, Outcome.CONFIRMED, List.of())
                        : new ComplexityClaim(stated, Outcome.REFUTED, List.of(growth)))
                .orElseGet(() -> new ComplexityClaim(stated, Outcome.NOT_CLEAR, List.of(twin)));
    }

    private boolean couldTakeLogarithmicTime() {
        return ORDER.matcher(source.bare()).find()
                || HALVING.matcher(source.bare()).find()
                || source.functions().stream().anyMatch(LogFactorDetector::isRecursive);
    }

    private boolean isHelper(SourceText.Function function) {
        return Pattern.compile("\\b" + function.name() + "\\s*\\(")
                        .matcher(source.bare())
                        .results()
                        .limit(2)
                        .count()
                > 1;
    }

    private static boolean isRecursive(SourceText.Function function) {
        return Pattern.compile("\\b" + function.name() + "\\s*\\(")
                .matcher(function.body())
                .find();
    }

    private boolean sortsAParameter(Parameters parameters) {
        for (MatchResult sorted : SORTED.matcher(source.bare()).results().toList()) {
            for (int group = 1; group <= sorted.groupCount(); group++) {
                int place = sorted.group(group) == null ? -1 : place(sorted.group(group));
                if (place >= 0 && parameters.grows(place)) {
                    return true;
                }
            }
        }
        return false;
    }

    /// The index of a name among the parameters of a non-helper function; -1 if none has it. A helper may sort
    /// something short, such as a single word.
    private int place(String name) {
        return source.functions().stream()
                .filter(function -> !isHelper(function))
                .mapToInt(function -> function.parameters().indexOf(name))
                .filter(place -> place >= 0)
                .findFirst()
                .orElse(-1);
    }
}
