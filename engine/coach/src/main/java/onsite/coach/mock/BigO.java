package onsite.coach.mock;

import onsite.exercise.ComplexityClass;
import onsite.exercise.text.HumanFormat;

/// Formats complexities in big O notation.
public final class BigO {
    private BigO() {}

    /// Such as `O(n²)`.
    public static String of(ComplexityClass growth) {
        return "O(" + HumanFormat.growth(growth.notation()) + ")";
    }
}
