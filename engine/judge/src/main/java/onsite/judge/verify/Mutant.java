package onsite.judge.verify;

/// One small mutation of a source file.
///
/// @param line where the change begins, 1-based
/// @param from the original expression or statement, on one line and truncated
/// @param to the mutated one
/// @param lineFrom the whole original line, trimmed; several lines that change together are joined by one space
/// @param lineTo the mutated line
/// @param start the character offset of the replaced range
/// @param end its end, exclusive
/// @param replacement the new text for that range
public record Mutant(
        int line, String from, String to, String lineFrom, String lineTo, int start, int end, String replacement) {

    /// Applies the mutation.
    ///
    /// @param original the source that the mutant was derived from
    String in(String original) {
        return original.substring(0, start) + replacement + original.substring(end);
    }

    /// `Solution.java:17: 'i < n' → 'i <= n'`
    @Override
    public String toString() {
        return "Solution.java:" + line + ": '" + from + "' → '" + to + "'";
    }
}
