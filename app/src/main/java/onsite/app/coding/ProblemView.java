package onsite.app.coding;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.submissions.InputHelp;
import onsite.app.submissions.ResultView;
import onsite.app.submissions.Statement;
import onsite.app.text.Words;
import onsite.exercise.Growth;
import onsite.exercise.Problem;

/// What the parts of the editor show of a coding problem.
///
/// @param companies for which the guide indicates it
/// @param known the problem that this one is a follow-up to
/// @param followUps problems to offer; empty until this one is solved
/// @param language that the editor opens with
public record ProblemView(
        Problem problem,
        Statement statement,
        List<ResultView.Fact> limits,
        List<Company> companies,
        Optional<Problem> known,
        List<Problem> followUps,
        String language) {

    /// @param address of its problems
    /// @param about what the guide names for it, and where
    public record Company(String name, String address, String about) {}

    /// A time complexity that can be stated.
    public record Stateable(String notation, String words) {
        public static List<Stateable> all() {
            return Stream.of(Growth.values())
                    .map(growth -> new Stateable(growth.notation(), Words.growth(growth)))
                    .toList();
        }
    }

    public Editorial editorial() {
        return Editorial.readable(problem);
    }

    public List<String> topics() {
        return problem.topics();
    }

    /// What n counts; empty if it's obvious.
    public String sizeMeans() {
        return problem.complexity().sizeMeans();
    }

    /// How to write an input; empty if an example says enough.
    public String inputHelp() {
        return InputHelp.of(problem.signature());
    }

    public List<Statement.Block.Sample> samples() {
        return statement.blocks().stream()
                .filter(Statement.Block.Sample.class::isInstance)
                .map(Statement.Block.Sample.class::cast)
                .toList();
    }
}
