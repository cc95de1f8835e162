package onsite.judge.explain;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.exercise.Problem;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.TestCase;
import onsite.judge.tests.TestCaseCache;
import onsite.judge.tests.TestSuitePool;

/// Generates a scale family's inputs at sizes below its usual ones. They're cached, because starting the generator
/// takes longer than measuring.
public record ReducedSizeInputs(TestSuitePool authors, TestCaseCache sets) {

    /// @param family in ascending order of size
    /// @return tests without answers, in ascending order; fewer than `count` if the sizes run out
    List<TestCase> of(Problem problem, List<TestCase> family, int count)
            throws IOException, InterruptedException, BrokenPackageException {
        String name = family.getFirst().name() + " " + step(family) + " " + count;
        return sets.stored(problem, name, () -> made(problem, family, count));
    }

    private List<TestCase> made(Problem problem, List<TestCase> family, int count)
            throws IOException, InterruptedException, BrokenPackageException {
        var tests = new ArrayList<TestCase>();
        String name = family.getFirst().family();
        int size = family.getFirst().size();
        OptionalInt step = step(family);
        for (int i = 0; i < count; i++) {
            size = step.isPresent() ? size - step.getAsInt() : size / 2;
            if (size < 2) {
                break;
            }
            int n = size;
            Optional<String> input = authors.ask(problem, suite -> suite.scaled(name, n));
            if (input.isPresent()) {
                tests.addFirst(new TestCase(TestCase.Kind.SCALE, name + " n=" + n, n, input.get(), ""));
            }
        }
        return tests;
    }

    /// The step between sizes if they grow additively, as in exponential problems; empty if they double.
    private static OptionalInt step(List<TestCase> family) {
        if (family.size() < 2) {
            return OptionalInt.empty();
        }
        int first = family.get(0).size();
        int second = family.get(1).size();
        return second < 1.5 * first ? OptionalInt.of(second - first) : OptionalInt.empty();
    }
}
