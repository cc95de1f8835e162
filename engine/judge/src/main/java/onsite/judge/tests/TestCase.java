package onsite.judge.tests;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Example;
import onsite.exercise.Problem;

/// A test with its expected answer, both as canonical JSON.
///
/// @param size n if the test's family has several sizes, 0 otherwise
/// @param followUp the follow-up question that it raises; empty if it's within the problem's standard version
/// @param level the 1-based level of a task that it counts toward, if any
public record TestCase(
        Kind kind, String name, int size, String input, String expected, String followUp, Optional<Integer> level) {
    private static final String SIZE = " n=";

    /// A test of the problem's standard version, without a follow-up.
    public TestCase(Kind kind, String name, int size, String input, String expected) {
        this(kind, name, size, input, expected, "", Optional.empty());
    }

    /// The statement's examples, which never go beyond the standard version.
    public static List<TestCase> examples(Problem problem) {
        var tests = new ArrayList<TestCase>();
        for (Example example : problem.examples()) {
            tests.add(new TestCase(Kind.SAMPLE, "example " + (tests.size() + 1), 0, example.input(), example.answer()));
        }
        return tests;
    }

    TestCase withFollowUp(String question) {
        return new TestCase(kind, name, size, input, expected, question, level);
    }

    public TestCase withExpected(String answer) {
        return new TestCase(kind, name, size, input, answer, followUp, level);
    }

    /// Assigns it to a level, which its name then shows.
    TestCase withLevel(int number) {
        return new TestCase(
                kind, "level " + number + ", " + name, size, input, expected, followUp, Optional.of(number));
    }

    /// Whether it counts for the verdict.
    public boolean countsForVerdict() {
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

    /// Whether it's small enough to also run on the brute force.
    public boolean isSmall() {
        return kind != Kind.SCALE && kind != Kind.SHAPE && kind != Kind.EXTREME;
    }

    /// Whether its family can be generated at any size.
    public boolean isSized() {
        return kind == Kind.SCALE || (kind == Kind.SHAPE && size > 0);
    }
}
