package onsite.coach.mock;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.coach.mock.CodingEvidence.Attempt;
import onsite.exercise.Bound;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.text.HumanFormat;

/// The time complexity of a good solution, and how to talk about it. The judge measures all calls
/// of a class together, but people state the time per call. Either reading is right.
///
/// @param total for the whole input
/// @param perCall whether n counts calls, either of a class or of a function that a driver calls many times
/// @param sizeMeans what the tests' n counts; empty if it's obvious
/// @param bound the same solution's time and space in its own variables
public record TargetComplexity(ComplexityClass total, boolean perCall, String sizeMeans, Optional<Bound> bound) {
    private static final Map<ComplexityClass, ComplexityClass> TIMES_N = Map.of(
            ComplexityClass.CONSTANT, ComplexityClass.LINEAR,
            ComplexityClass.LOGARITHMIC, ComplexityClass.LINEARITHMIC,
            ComplexityClass.LINEAR, ComplexityClass.QUADRATIC,
            ComplexityClass.LINEARITHMIC, ComplexityClass.QUADRATIC_LOG,
            ComplexityClass.QUADRATIC, ComplexityClass.CUBIC);

    /// For a problem without a bound.
    public TargetComplexity(ComplexityClass total, boolean perCall) {
        this(total, perCall, "", Optional.empty());
    }

    public static TargetComplexity of(Problem problem) {
        String size = problem.complexity().sizeMeans();
        boolean mayBeCalledOften = problem.signature() instanceof Signature.ClassOf
                || !problem.drivers().isEmpty();
        return new TargetComplexity(
                problem.complexity().time(),
                mayBeCalledOften && (size.equals("calls") || size.endsWith(" plus calls")),
                size,
                problem.bound());
    }

    /// The class as people state it: for one call, if n counts calls.
    public ComplexityClass spoken() {
        return ofOneCall(total).orElse(total);
    }

    /// The bound, if its time isn't the class that the judge measures. Then a measurement is only a growth in the
    /// tests' n, and must not be written like a bound: see [#grows].
    public Optional<Bound> unmeasuredBound() {
        return bound.filter(it -> !it.hasTime(spoken()));
    }

    /// Converts a stated complexity to one for the whole input, resolving ambiguity in the candidate's favor.
    public ComplexityClass read(ComplexityClass stated) {
        return perCall && stated != total ? TIMES_N.getOrDefault(stated, stated) : stated;
    }

    /// Words such as `n²` may mean the bound in its own n, or what they spell in the tests' n.
    public boolean isRight(StatedCost stated, Attempt code) {
        return Stream.concat(Stream.of(stated.growth()), StatedCost.spelledBy(stated.words()).stream())
                .anyMatch(each -> isRight(each, code));
    }

    /// Whether the code takes the stated time, in either reading.
    public boolean isRight(ComplexityClass stated, Attempt code) {
        return Stream.of(stated, perCall ? TIMES_N.getOrDefault(stated, stated) : stated)
                .anyMatch(each -> code.takes(each, total));
    }

    /// Such as `O(n²)` or `O(1) per call`.
    ///
    /// @param growth for the whole input
    public String words(ComplexityClass growth) {
        if (isLooselyExponential(growth)) {
            return "exponential time";
        }
        return ofOneCall(growth).map(each -> BigO.of(each) + " per call").orElse(BigO.of(growth));
    }

    /// Whether 2ⁿ only stands for some exponential growth, because the judge can't tell it from a bound such as n!.
    public boolean isLooselyExponential(ComplexityClass growth) {
        return growth == ComplexityClass.EXPONENTIAL && unmeasuredBound().isPresent();
    }

    /// A measurement, to follow "its time", such as `grows like n², where n is the number of points`.
    public String grows(ComplexityClass growth) {
        return switch (growth) {
            case CONSTANT -> "doesn't grow";
            case EXPONENTIAL -> "grows exponentially";
            default -> "grows like " + HumanFormat.growth(growth) + ", where n is " + HumanFormat.meaningOfN(sizeMeans);
        };
    }

    /// The time per call that adds up to a growth; empty unless n counts calls.
    public Optional<ComplexityClass> ofOneCall(ComplexityClass growth) {
        return TIMES_N.entrySet().stream()
                .filter(each -> perCall && each.getValue() == growth)
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
