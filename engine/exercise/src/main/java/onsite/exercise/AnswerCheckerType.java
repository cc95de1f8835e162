package onsite.exercise;

import java.util.Optional;

/// How an answer is compared with the expected one.
public sealed interface AnswerCheckerType {

    /// Exact equality.
    ///
    /// @param exceptFor a former name of the function. Code that uses it is checked as by [AnyValid].
    record Exact(Optional<String> exceptFor) implements AnswerCheckerType {
        public Exact() {
            this(Optional.empty());
        }

        @Override
        public String toString() {
            return "exact";
        }
    }

    /// Multiset equality: the order of the outermost list doesn't matter, but the order inside its elements does.
    record Unordered() implements AnswerCheckerType {
        @Override
        public String toString() {
            return "unordered";
        }
    }

    /// Numbers may differ by this absolute or relative error.
    record Tolerance(double epsilon) implements AnswerCheckerType {
        public Tolerance {
            if (!(epsilon > 0 && epsilon < 1)) {
                throw new IllegalArgumentException(
                        "a tolerance of " + epsilon + " makes no sense: write one between 0 and 1, like 1e-6");
            }
        }

        @Override
        public String toString() {
            return "tolerance " + epsilon;
        }
    }

    /// Any answer that the package's own `check` method accepts.
    record AnyValid() implements AnswerCheckerType {
        @Override
        public String toString() {
            return "any-valid";
        }
    }
}
