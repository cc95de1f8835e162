package onsite.judge.verify;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Limits;
import onsite.exercise.Problem;
import onsite.judge.check.AnswerChecker;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.TestCase;
import onsite.judge.tests.TestSuiteProcess;
import onsite.runner.java.JavaProgram;
import onsite.runner.run.FunctionSubmissionRunner;
import onsite.runner.run.HarnessSession;
import onsite.runner.run.RunLog;

/// Runs mutants on the small tests in one shared process, each with its own class loader and static state. Restarts the
/// process when a mutant exits, times out, exhausts the stack or the heap, or leaves a thread running.
final class MutantRunner implements AutoCloseable {
    private static final Duration CPU_MIN = Duration.ofMillis(250);
    private static final int CPU_FACTOR = 10;
    private static final Duration WALL = Duration.ofSeconds(10);

    /// Batches start small and grow by this factor, because the first failure already kills a mutant.
    private static final int GROUP_FACTOR = 4;

    private final Problem problem;
    private final List<TestCase> tests;
    private final FunctionSubmissionRunner runner;
    private final AnswerChecker checker;
    private Optional<HarnessSession> running = Optional.empty();
    private Duration cpuPerTest;

    MutantRunner(Problem problem, List<TestCase> tests, FunctionSubmissionRunner runner, AnswerChecker checker) {
        this.problem = problem;
        this.tests = tests;
        this.runner = runner;
        this.checker = checker;
        this.cpuPerTest = problem.limits().cpuMax();
    }

    /// Runs the original to calibrate the mutants' time limit.
    ///
    /// @throws BrokenPackageException if it fails a test itself
    void measure(JavaProgram original) throws IOException, InterruptedException, BrokenPackageException {
        var log = new ArrayList<RunLog.Outcome>();
        if (!passes(original, log)) {
            throw new BrokenPackageException("the reference fails a test when it is run a second time");
        }
        long slowest = log.stream().mapToLong(RunLog.Outcome::cpuMicros).max().orElse(0);
        var wanted = Duration.ofNanos(slowest * 1_000 * CPU_FACTOR);
        cpuPerTest = wanted.compareTo(CPU_MIN) < 0 ? CPU_MIN : wanted;
    }

    /// Whether a mutant fails a test. A wall time timeout doesn't count.
    boolean kills(JavaProgram mutant) throws IOException, InterruptedException, BrokenPackageException {
        return !passes(mutant, new ArrayList<>());
    }

    private boolean passes(JavaProgram program, List<RunLog.Outcome> log)
            throws IOException, InterruptedException, BrokenPackageException {
        boolean fresh = running.isEmpty();
        HarnessSession session = taken(program);
        int group = 1;
        while (log.size() < tests.size()) {
            int next = log.size();
            List<TestCase> asked = tests.subList(next, Math.min(next + group, tests.size()));
            List<RunLog.Outcome> outcomes =
                    session.ask(asked.stream().map(TestCase::input).toList());
            log.addAll(outcomes);
            Optional<RunLog.Ending> ended = Optional.empty();
            if (session.hasEnded()) {
                ended = Optional.of(session.ending());
                close();
            }
            if (isWrong(asked, outcomes)) {
                return false;
            }
            if (ended.isPresent()) {
                boolean refused = !fresh && log.isEmpty() && ended.get() == RunLog.Ending.DIED;
                return refused ? passes(program, log) : ended.get() == RunLog.Ending.WALL;
            }
            group *= GROUP_FACTOR;
        }
        return true;
    }

    private HarnessSession taken(JavaProgram program) throws IOException, InterruptedException {
        HarnessSession session;
        if (running.isPresent()) {
            session = running.get();
            session.replace(program, cpuPerTest);
        } else {
            session = runner.openSession(program, limits(), cpuPerTest);
            running = Optional.of(session);
        }
        return session;
    }

    private Limits limits() {
        Limits limits = problem.limits();
        return limits.withWall(WALL.compareTo(limits.cpuMin()) < 0 ? limits.cpuMin() : WALL);
    }

    private boolean isWrong(List<TestCase> asked, List<RunLog.Outcome> outcomes)
            throws IOException, InterruptedException, BrokenPackageException {
        var answers = new ArrayList<TestSuiteProcess.Answered>();
        boolean wrong = false;
        for (int i = 0; i < outcomes.size(); i++) {
            switch (outcomes.get(i)) {
                case RunLog.Answered(String json, long cpuMicros) ->
                    answers.add(new TestSuiteProcess.Answered(
                            asked.get(i).input(), asked.get(i).expected(), json));
                case RunLog.Malformed misshapen -> wrong = true;
                case RunLog.Threw threw -> {
                    wrong = true;
                    if (needsRestart(threw)) {
                        close();
                    }
                }
            }
        }
        return wrong || !checker.wrongAmong(problem, answers).isEmpty();
    }

    /// Whether the JVM must be restarted: after running out of stack or heap, it may have half-loaded JDK classes.
    private static boolean needsRestart(RunLog.Threw threw) {
        return threw.type().endsWith("Error") && !threw.type().endsWith("AssertionError");
    }

    @Override
    public void close() {
        running.ifPresent(HarnessSession::close);
        running = Optional.empty();
    }
}
