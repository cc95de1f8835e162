package onsite.judge.tests;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import onsite.exercise.Problem;
import onsite.judge.tiny.TinyInputGenerator;
import onsite.judge.tiny.TinyInputGenerator.TinyInput;
import onsite.judge.tiny.TinyTestSelector;

/// The valid tiny inputs of a problem, and the tests selected from them. All are within the problem's standard version,
/// so each counts for the verdict.
final class SmallInputTests {
    /// The maximum number of tiny tests that every verdict runs.
    private static final int KEPT_MAX = 400;

    /// If fewer are valid, a second round tries more.
    private static final int ENOUGH = 2 * KEPT_MAX;

    private static final int SECOND_EFFORT = 3;

    private static final String NAME = "tiny ";

    private final List<TinyInput> inputs;

    private SmallInputTests(List<TinyInput> inputs) {
        this.inputs = inputs;
    }

    /// @param tests the other tests of the problem
    static SmallInputTests of(Problem problem, List<TestCase> tests, TestSuitePool suites)
            throws IOException, InterruptedException, BrokenPackageException {
        var source = new TinyInputGenerator(problem.signature());
        List<TestCase> small = tests.stream()
                .filter(test -> test.isSmall() && test.countsForVerdict())
                .toList();
        for (TestCase test : small) {
            source.see(test.input(), test.kind() == TestCase.Kind.RANDOM);
        }
        var inputs = new ArrayList<>(usable(problem, source.more(1), suites));
        if (inputs.size() < ENOUGH) {
            inputs.addAll(usable(problem, source.more(SECOND_EFFORT), suites));
        }
        return new SmallInputTests(inputs);
    }

    private static List<TinyInput> usable(Problem problem, List<TinyInput> inputs, TestSuitePool suites)
            throws IOException, InterruptedException, BrokenPackageException {
        Set<String> usable = Set.copyOf(suites.withinKnownTask(
                problem, inputs.stream().map(TinyInput::text).toList()));
        return inputs.stream().filter(input -> usable.contains(input.text())).toList();
    }

    static boolean isTiny(TestCase test) {
        return test.kind() == TestCase.Kind.SHAPE
                && !test.isSized()
                && test.name().startsWith(NAME);
    }

    List<String> inputs() {
        return inputs.stream().map(TinyInput::text).toList();
    }

    /// @param answers the reference solution's answers to [#inputs]
    List<TestCase> kept(List<String> answers) throws IOException {
        var kept = new ArrayList<TestCase>();
        for (int i : TinyTestSelector.of(inputs, answers, KEPT_MAX)) {
            String name = NAME + (kept.size() + 1);
            kept.add(new TestCase(TestCase.Kind.SHAPE, name, 0, inputs.get(i).text(), answers.get(i)));
        }
        return kept;
    }
}
