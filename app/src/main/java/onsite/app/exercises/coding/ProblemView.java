package onsite.app.exercises.coding;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.editor.Editorial;
import onsite.app.platform.report.InputFormatHelp;
import onsite.app.platform.report.ProblemStatement;
import onsite.app.platform.report.SubmissionResultView;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Problem;
import onsite.exercise.TestAuthor;

/// The view model of a coding problem in the editor.
///
/// @param companies those that the guide associates with it
/// @param known the problem that this one is a follow-up to
/// @param followUps problems to suggest; empty until this one is solved
/// @param language the editor's initial language
public record ProblemView(
        Problem problem,
        ProblemStatement statement,
        List<SubmissionResultView.Fact> limits,
        List<Company> companies,
        Optional<Problem> known,
        List<Problem> followUps,
        String language,
        boolean hasSandbox) {

    /// @param address the URL of the company's problem list
    /// @param about what the guide says about the company, and in which chapter
    public record Company(String name, String address, String about) {}

    /// Who wrote the tests that will run; empty unless it was pasted.
    public Optional<TestAuthor> testsBy() {
        return (hasSandbox ? problem : problem.withoutGeneratedCode()).testsBy();
    }

    public Editorial editorial() {
        return Editorial.readable(problem);
    }

    public List<String> topics() {
        return problem.topics();
    }

    /// The meaning of n; empty if it's obvious.
    public String sizeMeans() {
        return problem.complexity().sizeMeans();
    }

    /// How to write an input; empty if an example says enough.
    public String inputHelp() {
        return InputFormatHelp.of(problem.signature());
    }

    public List<ProblemStatement.Block.Sample> samples() {
        return statement.blocks().stream()
                .filter(ProblemStatement.Block.Sample.class::isInstance)
                .map(ProblemStatement.Block.Sample.class::cast)
                .toList();
    }

    /// Such as `O(n)`. If a test makes many calls, people think of the same total as `O(1) per call`.
    public String label(ComplexityClass total) {
        return TargetComplexity.of(problem).words(total);
    }

    /// n calls can't take less than linear time.
    public List<ComplexityClass> timeOptions() {
        boolean perCall = TargetComplexity.of(problem).perCall();
        return Stream.of(ComplexityClass.values())
                .filter(each -> !perCall || each.compareTo(ComplexityClass.LINEAR) >= 0)
                .toList();
    }
}
