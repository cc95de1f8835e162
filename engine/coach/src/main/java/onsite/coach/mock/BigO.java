package onsite.coach.mock;

import onsite.exercise.Growth;

/// Formats complexities in big O notation.
public final class BigO {
    private BigO() {}

    /// Such as `O(n²)`.
    public static String of(Growth growth) {
        return "O(" + withSuperscripts(growth.notation()) + ")";
    }

    /// `n²` for `n^2`.
    public static String withSuperscripts(String notation) {
        return notation.replace("^2", "²").replace("^3", "³").replace("2^n", "2ⁿ");
    }
}
