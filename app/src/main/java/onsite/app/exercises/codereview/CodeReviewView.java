package onsite.app.exercises.codereview;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.app.exercises.concurrency.InterleavingTable;
import onsite.app.platform.context.RoundPanel;
import onsite.app.platform.submissions.ProblemStatement;
import onsite.app.platform.text.RecordJson;
import onsite.app.platform.web.StatementSection;
import onsite.catalog.InputNotation;
import onsite.codebase.review.ProgramReview;
import onsite.codebase.review.ReviewRound;
import onsite.concurrency.Interleaving;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.text.HumanFormat;

/// The view model of the program under review.
///
/// @param problem empty for a kata, or if the problem was removed
/// @param passages the statement of a kata
/// @param opened the open form: `wrong`, `slow`, `repair`, or empty
/// @param typed the text of a rejected form
/// @param complaint the validation error; may be empty
public record CodeReviewView(
        String address,
        ReviewRound round,
        ProgramReview review,
        String name,
        Optional<Problem> problem,
        List<StatementSection> passages,
        long seconds,
        String opened,
        String typed,
        String complaint,
        Optional<RoundPanel> panel) {
    public static final List<ComplexityClass> GROWTHS = List.of(
            ComplexityClass.LINEAR, ComplexityClass.QUADRATIC, ComplexityClass.CUBIC, ComplexityClass.EXPONENTIAL);

    public CodeReviewView {
        passages = List.copyOf(passages);
    }

    public Optional<ProblemStatement> statement() {
        return problem.map(ProblemStatement::of);
    }

    public String lineNumbers() {
        return IntStream.rangeClosed(1, (int) review.program().source().lines().count())
                .mapToObj(String::valueOf)
                .collect(Collectors.joining("\n"));
    }

    /// The initial value of the input field.
    public String input() {
        if (!typed.isEmpty()) {
            return typed;
        }
        return review.tries().isEmpty()
                ? problem.map(it -> InputNotation.showInput(
                                it.signature(), it.examples().getFirst().input()))
                        .orElse("")
                : review.tries().getLast().input();
    }

    public String source() {
        return typed.isEmpty() ? review.latestSource() : typed;
    }

    /// The name of the repair's draft.
    public String draft() {
        return "repair." + address().substring(address().lastIndexOf('/') + 1) + "." + round().number();
    }

    public String growthQuestion() {
        Problem solved = problem.orElseThrow();
        String size = solved.complexity().sizeMeans();
        return (solved.signature() instanceof Signature.ClassOf
                        ? "How does the total time for all calls grow"
                        : "How does its time grow")
                + ", in the worst case?"
                + HumanFormat.aboutN(size)
                + " Logarithms don't matter.";
    }

    public Optional<InterleavingTable> order() {
        var run = review.shown();
        if (run.order().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                InterleavingTable.of(RecordJson.read(run.order(), Interleaving.class), run.bug(), run.message()));
    }

    public boolean isLast() {
        return round.number() == round.reviews().size() - 1;
    }
}
