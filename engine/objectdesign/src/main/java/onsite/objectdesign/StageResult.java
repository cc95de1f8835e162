package onsite.objectdesign;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Verdict;

/// The result of checking a candidate's classes at one stage.
///
/// @param passed scenarios, out of `total`; all random ones count as one
/// @param failure the shortest failing scenario
/// @param failed the names of the failing scenarios from `scenarios.md`
/// @param messages compiler errors; if there are any, nothing ran
public record StageResult(
        int passed, int total, Optional<Failure> failure, Set<String> failed, List<CompilerMessage> messages) {
    public StageResult {
        failed = Set.copyOf(failed);
        messages = List.copyOf(messages);
    }

    public boolean isPassed() {
        return messages.isEmpty() && failure.isEmpty();
    }

    /// @param scenario ends with the failing step, with its expected outcome
    /// @param verdict Wrong Answer if that step completed
    /// @param actual that step's actual outcome
    /// @param printed the output of the candidate's code in this scenario
    /// @param caveat why the scenario alone may not show the bug; usually empty
    public record Failure(Scenario scenario, Verdict verdict, String actual, String printed, String caveat) {
        public Failure(Scenario scenario, Verdict verdict, String actual, String printed) {
            this(scenario, verdict, actual, printed, "");
        }

        /// The expected outcome of the last step.
        public String expected() {
            return scenario.steps().getLast();
        }

        /// Summarizes the failure, such as `After 3 cars park and 1 leaves, car D is refused.`
        public String sentence() {
            List<String> steps = scenario.steps();
            return ScenarioSummary.of(steps.subList(0, steps.size() - 1), actual);
        }
    }
}
