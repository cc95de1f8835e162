package onsite.kattis;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import onsite.runner.language.Compilation;

/// Checks the safety margins of a package's stated time limit: a multiple above the slowest accepted submission, and a
/// multiple below the fastest too-slow one (2025-09, Problem timing; the draft says the same). `legacy` states no
/// limits. A violation is only a note, because the margins may hold on another machine.
record TimeMarginCheck(KattisSession session) {
    /// @param walk a run of all tests
    /// @return a note about the submission, if it violates a margin
    Optional<String> remark(KattisSubmission submission, Language language, TestGroupRunner walk)
            throws IOException, InterruptedException {
        Optional<Duration> stated = session.pack().limits().time();
        if (session.pack().format().isLegacy() || stated.isEmpty()) {
            return Optional.empty();
        }
        if (submission.forTimeLimit()) {
            return tooClose(walk, stated.get());
        }
        return submission.tooSlow() ? notSlowEnough(submission, language, walk, stated.get()) : Optional.empty();
    }

    private Optional<String> tooClose(TestGroupRunner walk, Duration stated) {
        long slowest = walk.outcomes().stream()
                .filter(outcome -> outcome.verdict() != Verdict.TIME_LIMIT_EXCEEDED)
                .mapToLong(TestOutcome::cpuMicros)
                .max()
                .orElse(0);
        double factor = session.pack().limits().timeFactor();
        if (slowest * factor <= stated.toNanos() / 1e3) {
            return Optional.empty();
        }
        return Optional.of("takes %s of CPU time, and the time limit of %s has to be at least %s times that"
                .formatted(
                        RunFailure.shown(Duration.ofNanos(slowest * 1_000)),
                        RunFailure.shown(stated),
                        DecimalNumbers.shown(factor)));
    }

    /// Reruns the tests that timed out under the limit times the required margin, until one times out again.
    private Optional<String> notSlowEnough(
            KattisSubmission submission, Language language, TestGroupRunner walk, Duration stated)
            throws IOException, InterruptedException {
        List<KattisTestCase> slow = walk.outcomes().stream()
                .filter(outcome -> outcome.verdict() == Verdict.TIME_LIMIT_EXCEEDED)
                .map(TestOutcome::test)
                .toList();
        double factor = session.pack().limits().tleFactor();
        if (slow.isEmpty() || exceeds(times(stated, factor), submission, language, slow)) {
            return Optional.empty();
        }
        return Optional.of("has to exceed the time limit of %s %s times over, and takes less on every test"
                .formatted(RunFailure.shown(stated), DecimalNumbers.shown(factor)));
    }

    private static Duration times(Duration duration, double factor) {
        return Duration.ofNanos((long) (duration.toNanos() * factor));
    }

    private boolean exceeds(Duration limit, KattisSubmission submission, Language language, List<KattisTestCase> tests)
            throws IOException, InterruptedException {
        var build = session.build(language, submission.source().files(), submission.entry());
        if (!(build instanceof Compilation.Done(var program))) {
            return true; // a failing build is a fault of its own
        }
        try (program) {
            TestCaseRunner one = session.oneTest(program, language, limit);
            for (KattisTestCase test : tests) {
                if (one.run(test).verdict() == Verdict.TIME_LIMIT_EXCEEDED) {
                    return true;
                }
            }
            return false;
        }
    }
}
