package onsite.app.platform.text;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.Bound;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement.ComplexityClaim;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Judgement.MeasuredMemory;
import onsite.exercise.Problem;
import onsite.exercise.text.HumanFormat;

/// Describes a measured complexity in sentences. Where a problem's bound isn't what the judge measures, it states both,
/// and writes only the bound with an O.
///
/// @param growth formats a complexity class
/// @param goal empty if the problem is unknown
public record ComplexityDescriber(Function<ComplexityClass, String> growth, Optional<TargetComplexity> goal) {
    /// Writes `n²` for `n^2`.
    public static final ComplexityDescriber PRETTY = new ComplexityDescriber(HumanFormat::growth);

    private static final String UNCLEAR_SPACE = "The measurements don't point to a single space complexity.";

    public ComplexityDescriber(Function<ComplexityClass, String> growth) {
        this(growth, Optional.empty());
    }

    /// A copy that knows a problem's bound.
    public ComplexityDescriber about(Optional<Problem> problem) {
        return new ComplexityDescriber(growth, problem.map(TargetComplexity::of));
    }

    /// The bound, if its time isn't the class that the judge measures.
    public Optional<Bound> timeBound() {
        return goal.flatMap(TargetComplexity::unmeasuredBound);
    }

    /// The bound, if its space isn't the class that the judge expects, or may have another n.
    public Optional<Bound> spaceBound(MeasuredMemory memory) {
        return memory.extra()
                .flatMap(extra -> goal.flatMap(TargetComplexity::bound)
                        .filter(bound -> !bound.hasSpace(extra.expected())
                                || (timeBound().isPresent() && extra.expected() != ComplexityClass.CONSTANT)));
    }

    /// Describes the time complexity.
    public String time(MeasuredComplexity complexity) {
        String expected = timeBound()
                .map(bound -> " Our solution takes " + bound.describeTime() + ".")
                .orElse(" Expected: " + o(complexity.expected()) + ".");
        if (complexity.points().isEmpty()) {
            return "Onsite couldn't measure your time complexity." + expected;
        }
        return complexity
                        .measured()
                        .map(measured -> timeBound().isPresent()
                                ? grows("your time", measured, complexity.expected())
                                : "Time complexity: about " + o(measured) + ".")
                        .orElse("The measurements don't point to a single time complexity.")
                + expected
                + complexity.timesReference().map(ComplexityDescriber::slowdown).orElse("");
    }

    private static String slowdown(double times) {
        return String.format(Locale.ROOT, " But your code took %.1f times as long as the reference solution.", times);
    }

    private String grows(String what, ComplexityClass measured, ComplexityClass expected) {
        String subject = measured.compareTo(expected) <= 0 ? "As expected, " + what : HumanFormat.capitalize(what);
        return subject + " " + goal.orElseThrow().grows(measured) + ".";
    }

    /// Whether people state the time per call, while the judge measures all calls together.
    public boolean isPerCall() {
        return goal.filter(it -> it.perCall() && it.bound().isPresent()).isPresent();
    }

    /// The time of a whole test as people state it, such as `O(n²)` or `O(n) per call`.
    public String o(ComplexityClass of) {
        if (!isPerCall()) {
            return total(of);
        }
        return goal.flatMap(it -> it.ofOneCall(of))
                .map(each -> total(each) + " per call")
                .orElseGet(() -> total(of));
    }

    private String total(ComplexityClass of) {
        boolean isLoose = goal.filter(it -> it.isLooselyExponential(of)).isPresent();
        return isLoose ? "exponential time" : "O(" + growth.apply(of) + ")";
    }

    /// `You said O(n log n): confirmed.`
    public String statement(ComplexityClaim statement) {
        return "You said " + o(statement.stated()) + ": " + statement.outcome().words() + ".";
    }

    /// Describes a stated complexity that wasn't checked, such as that of a wrong answer.
    public String uncompared(ComplexityClass stated) {
        return "You said " + o(stated) + ". Onsite checks this when your submission is accepted or too slow.";
    }

    /// Explains the outcome, without claiming more than the measurements show.
    public String reason(ComplexityClaim statement) {
        String others = listed(statement.others());
        return switch (statement.outcome()) {
            case CONFIRMED ->
                others.isEmpty()
                        ? "It fits the measurements."
                        : "It fits the measurements, and so does " + others + ".";
            case REFUTED ->
                others.isEmpty()
                        ? "It doesn't fit the measurements."
                        : read(statement).orElse("The measurements look more like " + others + ".");
            case NOT_CLEAR ->
                others.isEmpty()
                        ? "The measurements neither confirm it nor rule it out."
                        : "It fits the measurements, but they can't distinguish it from " + others + ".";
        };
    }

    /// The reason from static analysis, where measurements can't give one.
    private Optional<String> read(ComplexityClaim statement) {
        ComplexityClass instead = statement.others().getFirst();
        if (statement.stated() == ComplexityClass.LINEAR && instead == ComplexityClass.LINEARITHMIC) {
            return Optional.of("Your code sorts its input, which takes " + total(instead) + ".");
        }
        boolean less = statement.stated() == ComplexityClass.LINEARITHMIC && instead == ComplexityClass.LINEAR
                || statement.stated() == ComplexityClass.QUADRATIC_LOG && instead == ComplexityClass.QUADRATIC;
        return less
                ? Optional.of("Nothing in your code adds a factor of log n: it takes " + o(instead) + ".")
                : Optional.empty();
    }

    private String listed(List<ComplexityClass> growths) {
        return growths.stream().map(this::o).collect(Collectors.joining(" and "));
    }

    /// Describes the space complexity.  Without the extra memory, it gives the total.
    public String memory(MeasuredMemory memory) {
        return memory.extra()
                .map(extra -> spaceBound(memory)
                                .map(bound -> besideBound(extra, bound))
                                .orElseGet(() -> memory("Extra memory", extra))
                        + " " + counted(extra))
                .orElseGet(() -> memory("Space complexity, including input and answer", memory));
    }

    private String besideBound(MeasuredMemory extra, Bound bound) {
        String what = extra.kind() == MeasuredMemory.Kind.HELD ? "your extra memory" : "the memory that you allocate";
        return extra.measured()
                        .map(measured -> grows(what, measured, extra.expected()))
                        .orElse(UNCLEAR_SPACE) + " Our solution takes " + bound.describeSpace() + ".";
    }

    private static String counted(MeasuredMemory extra) {
        if (extra.amounts().isEmpty()) {
            return "The input and the call stack don't count.";
        }
        MeasuredMemory.Amount last = extra.amounts().getLast();
        return String.format(
                Locale.ROOT,
                "For n = %,d, your code %s %s, including the answer but not the input or the call stack.",
                last.size(),
                extra.kind() == MeasuredMemory.Kind.HELD ? "uses" : "allocates",
                HumanFormat.bytes(last.bytes()));
    }

    private String memory(String name, MeasuredMemory memory) {
        String most = memory.kind() == MeasuredMemory.Kind.HELD ? "about " : "at most ";
        return memory.measured()
                        .map(measured -> (measured == ComplexityClass.CONSTANT ? "" : most) + "O("
                                + growth.apply(measured) + ")")
                        .map(amount -> name + ": " + amount + ".")
                        .orElse(UNCLEAR_SPACE)
                + " Expected: O(" + growth.apply(memory.expected()) + ").";
    }

    /// The label for the byte counts.
    public String bytes(MeasuredMemory memory) {
        boolean isExtra = memory.extra().isPresent();
        return switch (memory.extra().orElse(memory).kind()) {
            case HELD -> isExtra ? "Peak extra memory" : "Peak memory";
            case ALLOCATED -> isExtra ? "Extra memory allocated" : "Total allocated";
        };
    }
}
