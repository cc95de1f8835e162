package onsite.exercise;

import java.util.List;

/// Selects the tests that a submission runs on.
public sealed interface TestScope {

    /// Every test of the package. Only this scope gives an official verdict and its explanation.
    record All() implements TestScope {}

    /// The examples of the statement only; each is shown with its answer.
    record Samples() implements TestScope {}

    /// The candidate's own inputs, as canonical JSON. The reference solution provides the expected answers.
    record Custom(List<String> inputs) implements TestScope {
        public Custom {
            inputs = List.copyOf(inputs);
        }
    }
}
