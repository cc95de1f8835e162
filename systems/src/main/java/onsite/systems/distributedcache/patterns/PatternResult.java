package onsite.systems.distributedcache.patterns;

import java.util.List;

/// The result of checking a solution.
///
/// @param passed the claims of the scenarios that passed, up to the first failure
/// @param failed the claim of the scenario that failed; may be empty
/// @param problem empty if it's right
/// @param story the last steps before the problem
public record PatternResult(Outcome outcome, List<String> passed, String failed, String problem, List<String> story) {
    public enum Outcome {
        RIGHT,
        WRONG,
        /// Something other than the program got in the way.
        NOT_CHECKED
    }

    public PatternResult {
        passed = List.copyOf(passed);
        story = List.copyOf(story);
    }

    public static PatternResult notChecked(String reason) {
        return new PatternResult(Outcome.NOT_CHECKED, List.of(), "", reason, List.of());
    }
}
