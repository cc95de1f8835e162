package onsite.linearizability;

import java.util.function.BooleanSupplier;

/// How much work a check may do before it gives up.
///
/// @param statesMax states that one search may remember, at roughly 150 bytes each
/// @param expired returns true when the time is up
public record SearchBudget(int statesMax, BooleanSupplier expired) {
    /// A budget without a time limit.
    public static SearchBudget states(int max) {
        return new SearchBudget(max, () -> false);
    }

    SearchBudget atMost(int states) {
        return new SearchBudget(Math.min(states, statesMax), expired);
    }
}
