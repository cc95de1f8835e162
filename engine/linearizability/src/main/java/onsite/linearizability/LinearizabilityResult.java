package onsite.linearizability;

import java.util.List;

/// Whether a history is linearizable.
public sealed interface LinearizabilityResult {
    /// The operations could have happened one at a time, each between its start and its end.
    record Linearizable() implements LinearizabilityResult {}

    /// The history isn't linearizable.
    ///
    /// @param reason a readable explanation in one or two sentences
    /// @param proof the operations that show it, in the order in which they started
    record Violation(String reason, List<Operation> proof) implements LinearizabilityResult {
        public Violation {
            proof = List.copyOf(proof);
        }
    }

    /// The budget ran out first.
    record Undecided() implements LinearizabilityResult {}
}
