package onsite.kattis;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import onsite.exercise.Verdict;

/// Runs the tests in order, skipping those that no longer matter under the package's rules.
final class TestGroupRunner {
    /// Runs one test.
    interface Runs {
        TestOutcome run(KattisTestCase test) throws IOException, InterruptedException;
    }

    private final TestTreeNode.Group all;
    private final boolean scoring;
    private final boolean everyTest;
    private final Runs runs;
    private final Consumer<TestOutcome> done;
    private final Map<String, TestOutcome> outcomes = new HashMap<>();
    private final List<TestOutcome> inOrder = new ArrayList<>();
    private boolean over;

    /// @param everyTest whether to run all tests regardless of failures
    /// @param done receives each outcome
    TestGroupRunner(TestTreeNode.Group all, boolean scoring, boolean everyTest, Runs runs, Consumer<TestOutcome> done) {
        this.all = all;
        this.scoring = scoring;
        this.everyTest = everyTest;
        this.runs = runs;
        this.done = done;
    }

    void run() throws IOException, InterruptedException {
        var _ = group(all);
    }

    /// Reduces a run of every test to the outcomes that normal judging would have produced.
    TestGroupRunner asJudged() throws IOException, InterruptedException {
        if (!everyTest || over) {
            return this;
        }
        var judged = new TestGroupRunner(all, scoring, false, test -> of(test).orElseThrow(), outcome -> {});
        judged.run();
        return judged;
    }

    /// The outcomes of the tests that ran, in order.
    List<TestOutcome> outcomes() {
        return List.copyOf(inOrder);
    }

    Optional<TestOutcome> of(KattisTestCase test) {
        return Optional.ofNullable(outcomes.get(test.name()));
    }

    /// The Judge Error that ended the run, if any. No verdict can be trusted after it.
    Optional<TestOutcome> judgeError() {
        return inOrder.stream()
                .filter(outcome -> outcome.verdict() == Verdict.JUDGE_ERROR)
                .findFirst();
    }

    /// @return whether the group counts as accepted for its parent
    private boolean group(TestTreeNode.Group group) throws IOException, InterruptedException {
        if (!everyTest && group.grading() instanceof GradingRule.Points points && !met(points)) {
            return false;
        }
        boolean allAccepted = true;
        boolean any = false;
        for (TestTreeNode node : group.nodes()) {
            if (over) {
                return false;
            }
            boolean accepted = switch (node) {
                case KattisTestCase test -> test(test);
                case TestTreeNode.Group inner -> group(inner);
            };
            allAccepted &= accepted;
            any |= accepted;
            if (!accepted && !everyTest && stops(group) && !isIgnored(group, node)) {
                break;
            }
        }
        return group.grading() instanceof GradingRule.Flags flags
                ? flags.verdict() == GradingRule.VerdictMode.ALWAYS_ACCEPT || flags.anyAccepted() && any || allAccepted
                : allAccepted;
    }

    private boolean test(KattisTestCase test) throws IOException, InterruptedException {
        TestOutcome outcome = runs.run(test);
        outcomes.put(test.name(), outcome);
        inOrder.add(outcome);
        done.accept(outcome);
        over = outcome.verdict() == Verdict.JUDGE_ERROR;
        return outcome.accepted();
    }

    private boolean stops(TestTreeNode.Group group) {
        return switch (group.grading()) {
            case GradingRule.Flags flags -> flags.stopsAtFailure();
            case GradingRule.Points points -> !scoring || points.aggregation() != GradingRule.Aggregation.SUM;
        };
    }

    /// Whether the node's verdict is ignored, in which case it can't stop the run either.
    private static boolean isIgnored(TestTreeNode.Group group, TestTreeNode node) {
        return group.grading() instanceof GradingRule.Flags flags
                && flags.ignoresSample()
                && group.name().equals("data")
                && node.name().equals("sample");
    }

    /// Whether all tests that a group requires were run and passed.
    private boolean met(GradingRule.Points points) {
        return points.requires().stream()
                .allMatch(required -> all.tests()
                        .filter(test -> within(test.name(), required))
                        .allMatch(test -> of(test).filter(TestOutcome::accepted).isPresent()));
    }

    private static boolean within(String test, String group) {
        return test.equals(group) || test.startsWith(group + "/");
    }
}
