package onsite.judge;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Judgement.Counterexample;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;
import onsite.judge.check.AnswerChecker;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.TestCase;
import onsite.runner.language.LanguageDefinition.Crash;
import onsite.runner.language.LanguageRegistry;
import onsite.runner.run.ExceptionMessages;
import onsite.runner.run.RunLog;

/// Builds the verdict from a run's log. The first failing test decides.
final class VerdictBuilder {
    private static final int SHOWN_CHARACTERS_MAX = 20_000;
    private static final String TOO_SLOW = "Your code was too slow. Look for work that it repeats or could skip.";

    /// Correct code handles an input of this length instantly.
    private static final int SMALL_INPUT_CHARACTERS = 200;

    /// The pseudo test index for the time before the first test starts.
    private static final int LOADING = -1;

    private final Problem problem;
    private final Language language;
    private final AnswerChecker checker;
    private final Duration cpuLimit;
    private final List<CaseResult> results = new ArrayList<>();
    private final List<CompilerMessage> diagnostics = new ArrayList<>();
    private Verdict verdict = Verdict.ACCEPTED;
    private Optional<Failure> failure = Optional.empty();
    private final List<TestCase> failed = new ArrayList<>();
    private int passed;

    /// The outcome of one test.
    private record Finding(Verdict verdict, Optional<String> actual, String message, Optional<Integer> line) {
        static Finding of(Verdict verdict, String message) {
            return new Finding(verdict, Optional.empty(), message, Optional.empty());
        }
    }

    VerdictBuilder(Problem problem, Language language, AnswerChecker checker, Duration cpuLimit) {
        this.problem = problem;
        this.language = language;
        this.checker = checker;
        this.cpuLimit = cpuLimit;
    }

    void take(List<TestCase> cases, RunLog log) throws IOException, InterruptedException, BrokenPackageException {
        if (log.unloadable().isPresent()) {
            unloadable(log.unloadable().get(), log);
            return;
        }
        if (log.ending() == RunLog.Ending.DIED && !log.begun()) {
            loading(died(log, LOADING), log);
            return;
        }
        for (int i = 0; i < log.outcomes().size(); i++) {
            TestCase test = cases.get(i);
            RunLog.Outcome outcome = log.outcomes().get(i);
            record(test, finding(test, outcome), outcome.cpuMicros(), log.printedDuring(i));
        }
        int next = log.outcomes().size();
        if (log.ending() != RunLog.Ending.COMPLETE && log.ending() != RunLog.Ending.FAILED) {
            TestCase running = cases.get(Math.min(next, cases.size() - 1));
            record(running, ended(log, next, running), log.cpuMicrosOfUnanswered(), log.printedDuring(next));
        }
    }

    boolean isFailure(TestCase test, RunLog.Outcome outcome) {
        return preview(test, outcome) != Verdict.ACCEPTED;
    }

    /// A test's verdict, as far as is known while the run is still going.
    Verdict preview(TestCase test, RunLog.Outcome outcome) {
        try {
            return finding(test, outcome).verdict();
        } catch (IOException | BrokenPackageException e) {
            return Verdict.ACCEPTED; // `take` gets the same exception, and throws it
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Verdict.JUDGE_ERROR;
        }
    }

    private void unloadable(RunLog.Unloadable reason, RunLog log) {
        Optional<Integer> line = Optional.of(reason.line()).filter(number -> number > 0);
        if (reason.kind() == RunLog.Unloadable.Kind.THREW) {
            Verdict why = memoryOr(reason.message(), Verdict.RUN_TIME_ERROR);
            loading(new Finding(why, Optional.empty(), reason.message(), line), log);
            return;
        }
        verdict = Verdict.COMPILE_ERROR;
        failure = Optional.of(Failure.of(reason.message(), line));
        diagnostics.add(new CompilerMessage(reason.file(), reason.line(), reason.column(), true, reason.message()));
    }

    /// Records a failure that happened while loading, before any test started.
    private void loading(Finding finding, RunLog log) {
        verdict = finding.verdict();
        failure = Optional.of(Failure.of(finding.message(), finding.line()));
        results.add(new CaseResult(
                "loading",
                verdict,
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                log.printedDuring(LOADING),
                finding.message()));
    }

    private static Verdict memoryOr(String message, Verdict otherwise) {
        return message.startsWith("MemoryError") || message.startsWith("java.lang.OutOfMemoryError")
                ? Verdict.MEMORY_LIMIT_EXCEEDED
                : otherwise;
    }

    private void record(TestCase test, Finding finding, long cpuMicros, String printed) {
        boolean first = finding.verdict() != Verdict.ACCEPTED && failure.isEmpty();
        boolean shown = test.kind() == TestCase.Kind.SAMPLE || test.kind() == TestCase.Kind.CUSTOM || first;
        if (finding.verdict() == Verdict.ACCEPTED) {
            passed++;
        }
        if (first) {
            verdict = finding.verdict();
            failure = Optional.of(new Failure(
                    test.name(),
                    Optional.of(shortened(test.input())),
                    Optional.of(shortened(test.expected())),
                    finding.actual().map(VerdictBuilder::shortened),
                    Optional.empty(),
                    finding.message(),
                    finding.line()));
        }
        if (finding.verdict() != Verdict.ACCEPTED && finding.verdict() == verdict) {
            failed.add(test);
        }
        results.add(new CaseResult(
                test.name(),
                finding.verdict(),
                cpuMicros,
                shown ? Optional.of(shortened(test.input())) : Optional.empty(),
                shown ? Optional.of(shortened(test.expected())) : Optional.empty(),
                shown ? finding.actual().map(VerdictBuilder::shortened) : Optional.empty(),
                printed,
                finding.message(),
                test.level()));
    }

    private static String shortened(String text) {
        return HumanFormat.truncate(text, SHOWN_CHARACTERS_MAX);
    }

    private Finding finding(TestCase test, RunLog.Outcome outcome)
            throws IOException, InterruptedException, BrokenPackageException {
        if (outcome instanceof RunLog.Threw threw) { // however long it took: it was not ended for it
            return thrown(threw);
        }
        if (outcome.cpuMicros() > cpuLimit.toNanos() / 1_000) {
            return Finding.of(Verdict.TIME_LIMIT_EXCEEDED, TOO_SLOW + " It used " + exceeded(outcome.cpuMicros()));
        }
        return switch (outcome) {
            case RunLog.Answered(String json, long cpuMicros) -> {
                Optional<String> mismatch = checker.mismatch(problem, test.input(), test.expected(), json);
                yield new Finding(
                        mismatch.isEmpty() ? Verdict.ACCEPTED : Verdict.WRONG_ANSWER,
                        Optional.of(json),
                        mismatch.orElse(""),
                        Optional.empty());
            }
            case RunLog.Malformed(String message, long cpuMicros) -> Finding.of(Verdict.WRONG_ANSWER, message);
            case RunLog.Threw threw -> thrown(threw);
        };
    }

    private String exceeded(long cpuMicros) {
        String used = seconds(cpuMicros);
        String limit = seconds(cpuLimit.toNanos() / 1_000);
        return (used.equals(limit) ? "just over " : "") + used + " of CPU time, and the limit is " + limit;
    }

    private static String seconds(long micros) {
        return String.format(Locale.ROOT, "%.1f s", micros / 1e6);
    }

    private Finding thrown(RunLog.Threw threw) {
        return new Finding(
                ExceptionMessages.isAboutMemory(threw) ? Verdict.MEMORY_LIMIT_EXCEEDED : Verdict.RUN_TIME_ERROR,
                Optional.empty(),
                ExceptionMessages.sentence(threw, problem.limits()),
                Optional.of(threw.line()).filter(line -> line > 0));
    }

    private static String unfinished(RunLog log) {
        String elapsed = seconds(log.elapsed().toNanos() / 1_000);
        if (log.wasBusyTooLong()) {
            return "%s Each test stayed within its limit, but only %d finished in %s"
                    .formatted(TOO_SLOW, log.outcomes().size(), elapsed);
        }
        return "Your code didn't finish: it sleeps, or waits for something that never comes. Look for a call that"
                + " blocks. Onsite stopped it after %s, when it had used %s of CPU time"
                        .formatted(elapsed, seconds(log.cpuMicrosOfUnanswered()));
    }

    private String stopped(RunLog log, TestCase running) {
        String advice = isSmall(running)
                ? "Your code didn't finish, even on a small input. Look for a loop that never ends, or a search that"
                        + " tries far too many options."
                : "Your code was too slow. Look for work that it repeats or could skip, or for a loop that never ends.";
        return advice + " Onsite stopped it after " + exceeded(log.cpuMicrosOfUnanswered());
    }

    private Finding ended(RunLog log, int test, TestCase running) {
        return switch (log.ending()) {
            case COMPLETE, FAILED -> throw new IllegalStateException("no test was ended by " + log.ending());
            case CPU -> Finding.of(Verdict.TIME_LIMIT_EXCEEDED, stopped(log, running));
            case WALL -> Finding.of(Verdict.TIME_LIMIT_EXCEEDED, unfinished(log));
            case OUTPUT ->
                Finding.of(
                        Verdict.OUTPUT_LIMIT_EXCEEDED,
                        "it printed more than "
                                + (problem.limits().outputBytes() >> 10)
                                + " KiB: remove debug prints, or look for a loop that never ends");
            case ANSWERS ->
                Finding.of(
                        Verdict.OUTPUT_LIMIT_EXCEEDED,
                        "its answers are longer than the judge can read: one of them never ends, or"
                                + " holds far more than is asked for");
            case MEMORY -> Finding.of(Verdict.MEMORY_LIMIT_EXCEEDED, ExceptionMessages.outOfMemory(problem.limits()));
            case DIED -> died(log, test);
        };
    }

    /// A short input can still stand for a large one, such as 100,000 jobs without dependencies.
    private static boolean isSmall(TestCase test) {
        return test.input().length() <= SMALL_INPUT_CHARACTERS
                && !test.isSized()
                && test.kind() != TestCase.Kind.EXTREME;
    }

    private Finding died(RunLog log, int test) {
        Optional<Crash> crash = LanguageRegistry.of(language).crash(log.printedDuring(test));
        if (log.exit().outOfMemory() || crash.filter(Crash::outOfMemory).isPresent()) {
            return Finding.of(Verdict.MEMORY_LIMIT_EXCEEDED, ExceptionMessages.outOfMemory(problem.limits()));
        }
        String message = crash.map(Crash::message)
                .orElseGet(() -> log.exit().signalled()
                        ? "the process was killed by signal " + log.exit().signal()
                        : "the process exited with status "
                                + log.exit().status()
                                + (test == LOADING ? " while loading" : " before it finished the test"));
        return new Finding(Verdict.RUN_TIME_ERROR, Optional.empty(), message, crash.flatMap(Crash::line));
    }

    /// Adds the tests of another run, which all passed.
    void add(VerdictBuilder other) {
        results.addAll(other.results);
        passed += other.passed;
    }

    /// Rejects a submission although it passed every test.
    void overrule(Verdict instead, Failure why) {
        verdict = instead;
        failure = Optional.of(why);
    }

    /// Fails a test that was answered correctly and in time, because its time grows too fast.
    void tooSlow(int index, TestCase test, String why) {
        CaseResult before = results.remove(index);
        passed--;
        String message = "%s It used %s of CPU time. %s"
                .formatted(TOO_SLOW, seconds(before.cpuMicros()), HumanFormat.capitalize(why));
        record(test, Finding.of(Verdict.TIME_LIMIT_EXCEEDED, message), before.cpuMicros(), before.printed());
        results.add(index, results.removeLast());
        failed.clear(); // nothing is left to explain
    }

    /// Appends a hint to the failure message. The message of a timeout has several sentences, and gets one more.
    void addHint(String hint) {
        String addition = verdict == Verdict.TIME_LIMIT_EXCEEDED ? ". " + HumanFormat.capitalize(hint) : "; " + hint;
        failure = failure.map(f -> new Failure(
                f.test(),
                f.input(),
                f.expected(),
                f.actual(),
                f.smallest(),
                f.message().isEmpty() ? hint : f.message() + addition,
                f.line()));
    }

    /// Attaches a shrunk counterexample to the failure, unless it's too long to read.
    void addSmallest(Counterexample smallest) {
        if (smallest.input().length() > SHOWN_CHARACTERS_MAX) {
            return;
        }
        failure = failure.map(f -> new Failure(
                f.test(),
                f.input(),
                f.expected(),
                f.actual(),
                Optional.of(new Counterexample(
                        smallest.input(),
                        shortened(smallest.expected()),
                        shortened(smallest.actual()),
                        smallest.size(),
                        smallest.message(),
                        smallest.line())),
                f.message(),
                f.line()));
    }

    Verdict verdict() {
        return verdict;
    }

    Optional<Failure> failure() {
        return failure;
    }

    /// The tests that failed with the deciding verdict, in order. The first one decided it.
    List<TestCase> failed() {
        return failed;
    }

    List<CaseResult> results() {
        return results;
    }

    List<CompilerMessage> diagnostics() {
        return diagnostics;
    }

    int passed() {
        return passed;
    }
}
