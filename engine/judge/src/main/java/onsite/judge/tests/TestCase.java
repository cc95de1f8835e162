package onsite.judge.tests;

/// A test with its answer. Input and expected are canonical JSON.
///
/// @param size n of a test whose family has several sizes, 0 otherwise
/// @param followUp the question that it raises; empty if it's part of the known task
public record TestCase(Kind kind, String name, int size, String input, String expected, String followUp) {
    private static final String SIZE = " n=";

    /// A test of the known task.
    public TestCase(Kind kind, String name, int size, String input, String expected) {
        this(kind, name, size, input, expected, "");
    }

    TestCase withFollowUp(String question) {
        return new TestCase(kind, name, size, input, expected, question);
    }

    /// Whether it counts for the verdict.
    public boolean isKnown() {
        return followUp.isEmpty();
    }

    public enum Kind {
        SAMPLE,
        EDGE,
        /// An edge case that's too large for the brute force.
        EXTREME,
        RANDOM,
        SCALE,
        /// Made by Onsite from the package's own generators; see `onsite.tests.variants`.
        SHAPE,
        CUSTOM
    }

    /// The name without the size, which all tests of a scale family share.
    public String family() {
        int end = name.lastIndexOf(SIZE);
        return end < 0 ? name : name.substring(0, end);
    }

    /// Whether the brute force has to answer it too.
    public boolean isSmall() {
        return kind != Kind.SCALE && kind != Kind.SHAPE && kind != Kind.EXTREME;
    }

    /// Whether it is one of a family that can be made in any size.
    public boolean isSized() {
        return kind == Kind.SCALE || (kind == Kind.SHAPE && size > 0);
    }
}
