package onsite.exercise;

/// A technique that solutions may not use, because it would defeat the point of the problem.
public enum BannedTechnique {
    ADDITION("`+`"),
    DIVISION("division"),
    LIBRARY_SORT("library's sort"),
    LIBRARY_BIT_COUNT("built-in bit count"),
    LIBRARY_SQUARE_ROOT("integer square root function"),
    LIBRARY_POWER("library's modular power"),
    /// `Math.pow` and the like, and Python's `**` unless its exponent is a constant.
    POWER_FUNCTION("library's power function"),
    /// Assigning to the elements of the first parameter, or sorting them.
    CHANGING_INPUT("Don't modify"),
    /// Memory that grows with the input.
    EXTRA_MEMORY("O(1) extra space");

    private final String words;

    BannedTechnique(String words) {
        this.words = words;
    }

    /// Text that the problem statement must contain, so that candidates know about the ban.
    public String words() {
        return words;
    }
}
