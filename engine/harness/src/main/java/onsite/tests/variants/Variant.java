package onsite.tests.variants;

import java.util.function.UnaryOperator;

/// A named transformation of an input.
///
/// @param name completes a sentence about the input, such as "values fall"
/// @param change derives the new input without modifying the original; may throw a [Misfit]
public record Variant<T>(String name, UnaryOperator<T> change) {

    /// Thrown when a variant doesn't apply to an input.
    public static final class Misfit extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Misfit(String message) {
            super(message, null, false, false);
        }
    }
}
