package onsite.objects;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Verdict;

/// What became of a candidate's classes at one stage.
///
/// @param passed scenarios, of `total`; all random ones count as one
/// @param failure the shortest scenario that fails
/// @param failed names of the scenarios of `scenarios.md` that fail
/// @param messages of the compiler; if there are any, nothing was played
public record StageResult(
        int passed, int total, Optional<Failure> failure, Set<String> failed, List<CompilerMessage> messages) {
    public StageResult {
        failed = Set.copyOf(failed);
        messages = List.copyOf(messages);
    }

    public boolean isPassed() {
        return messages.isEmpty() && failure.isEmpty();
    }

    /// @param scenario ends with the step that went wrong, as it should have gone
    /// @param verdict Wrong Answer if that step came to an end
    /// @param actual how that step went
    /// @param printed by the candidate's code in this scenario
    /// @param caveat why the scenario alone may not show the mistake; usually empty
    public record Failure(Scenario scenario, Verdict verdict, String actual, String printed, String caveat) {
        public Failure(Scenario scenario, Verdict verdict, String actual, String printed) {
            this(scenario, verdict, actual, printed, "");
        }

        /// How the last step should have gone.
        public String expected() {
            return scenario.steps().getLast();
        }

        /// What happened, such as `After 3 cars park and 1 leaves, car D is refused.`
        public String sentence() {
            List<String> steps = scenario.steps();
            return StorySentence.of(steps.subList(0, steps.size() - 1), actual);
        }
    }
}
