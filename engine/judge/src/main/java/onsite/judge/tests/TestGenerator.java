package onsite.judge.tests;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import onsite.exercise.Problem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Generates a problem's tests with their answers in two steps, because a verdict needs only the first.
record TestGenerator(TestSuitePool suites, TestCaseCache.Reference reference) {
    private static final Logger LOG = LoggerFactory.getLogger(TestGenerator.class);

    /// A small generated test is dropped if its answer is longer than this.
    private static final int ANSWER_CHARACTERS_MAX = 5_000;

    /// The tests that count for a verdict, the examples first. The author's follow-up tests are among them, but
    /// have no answers yet.
    List<TestCase> begin(Problem problem) throws IOException, InterruptedException, BrokenPackageException {
        List<TestCase> unanswered = LevelTests.select(problem, suites.ask(problem, TestSuiteProcess::tests));
        SmallInputTests tiny = SmallInputTests.of(problem, unanswered, suites);
        var inputs = new ArrayList<>(inputs(unanswered, TestCase::countsForVerdict));
        int firstTiny = inputs.size();
        inputs.addAll(tiny.inputs());
        List<String> answers = reference.answer(problem, inputs);
        var tests = new ArrayList<>(TestCase.examples(problem));
        tests.addAll(answered(unanswered, TestCase::countsForVerdict, answers));
        tests.addAll(tiny.kept(answers.subList(firstTiny, answers.size())));
        tests.addAll(targeted(problem, tests));
        return List.copyOf(tests);
    }

    /// A package whose reference crashes on these inputs has a gap in `valid`. It still works without them.
    private List<TestCase> targeted(Problem problem, List<TestCase> others)
            throws IOException, InterruptedException, BrokenPackageException {
        try {
            return new TargetedTests(problem, suites, reference)
                    .from(others.stream().filter(TestCase::countsForVerdict).toList());
        } catch (BrokenPackageException.Crash e) {
            LOG.warn("{} has no targeted tests: {}", problem.slug(), e.getMessage());
            return List.of();
        }
    }

    /// Whether [#complete] has anything to do.
    boolean hasFollowUps(Problem problem) throws IOException, InterruptedException, BrokenPackageException {
        return suites.ask(problem, TestSuiteProcess::hasFollowUps);
    }

    /// Adds the remaining follow-up tests, and the answers to all of them.
    List<TestCase> complete(Problem problem, List<TestCase> begun)
            throws IOException, InterruptedException, BrokenPackageException {
        var tests = new ArrayList<>(begun);
        tests.addAll(LevelTests.select(problem, suites.ask(problem, TestSuiteProcess::followUpShapes)));
        Predicate<TestCase> isFollowUp = test -> !test.countsForVerdict();
        return answered(tests, isFollowUp, reference.answer(problem, inputs(tests, isFollowUp)));
    }

    private static List<String> inputs(List<TestCase> tests, Predicate<TestCase> isAsked) {
        return tests.stream().filter(isAsked).map(TestCase::input).toList();
    }

    /// @param answers for the tests that were asked, in their order
    private static List<TestCase> answered(List<TestCase> tests, Predicate<TestCase> isAsked, List<String> answers) {
        var kept = new ArrayList<TestCase>();
        Iterator<String> next = answers.iterator();
        for (TestCase test : tests) {
            if (!isAsked.test(test)) {
                kept.add(test);
                continue;
            }
            String answer = next.next();
            if (test.kind() != TestCase.Kind.SHAPE || test.isSized() || answer.length() <= ANSWER_CHARACTERS_MAX) {
                kept.add(test.withExpected(answer));
            }
        }
        return List.copyOf(kept);
    }
}
