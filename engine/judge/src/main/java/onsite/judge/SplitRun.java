package onsite.judge;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import onsite.exercise.Limits;
import onsite.judge.tests.TestCase;
import onsite.workshop.run.RunLog;
import onsite.workshop.run.Runner;

/// Runs a submission's tests in two processes at once.
///
/// The small tests stay together, because they find state that leaks from one call to the next. So
/// does each family of large tests, whose times are compared with each other.
final class SplitRun {
    /// Times the lowest CPU limit. Code that waits loses this much before it's run again.
    private static final int WALL_TIMES_LEAST = 3;

    private final Runner runner;
    private final QuickRuns.Run run;
    private final Duration cpuPerTest;

    /// The tests of the second process.
    private final BitSet moved;

    private SplitRun(Runner runner, QuickRuns.Run run, Duration cpuPerTest, BitSet moved) {
        this.runner = runner;
        this.run = run;
        this.cpuPerTest = cpuPerTest;
        this.moved = moved;
    }

    /// @return empty if there are no large tests
    static Optional<SplitRun> of(Runner runner, QuickRuns.Run run, Duration cpuPerTest) {
        List<TestCase> cases = run.cases();
        Map<String, BitSet> families = new LinkedHashMap<>();
        for (int i = 0; i < cases.size(); i++) {
            if (!cases.get(i).isSmall()) {
                families.computeIfAbsent(cases.get(i).family(), _ -> new BitSet()).set(i);
            }
        }
        var moved = new BitSet();
        long surplus = 0;
        Comparator<BitSet> byWeight = Comparator.comparingLong(each -> weight(cases, each));
        for (BitSet family : families.values().stream().sorted(byWeight.reversed()).toList()) {
            if (surplus >= 0) {
                moved.or(family);
            }
            surplus += surplus >= 0 ? -weight(cases, family) : weight(cases, family);
        }
        return moved.isEmpty()
                ? Optional.empty()
                : Optional.of(new SplitRun(runner, run, cpuPerTest, moved));
    }

    /// A guess at the work: a short input may ask for a long computation or a long answer.
    private static long weight(List<TestCase> cases, BitSet tests) {
        return tests.stream()
                .mapToObj(cases::get)
                .mapToLong(test ->
                        (long) test.size() + test.input().length() + test.expected().length())
                .sum();
    }

    /// Whether the test, and every one before it, ran just as in a single process.
    boolean isBeforeSplit(TestCase test) {
        return run.cases().indexOf(test) < moved.nextSetBit(0);
    }

    /// @param tested gets the number of finished tests, from one thread at a time
    /// @return empty unless the log shows what a single process would do
    Optional<RunLog> run(IntConsumer tested) throws IOException, InterruptedException {
        var done = new AtomicInteger();
        var givenUp = new AtomicBoolean();
        Runner.Listener listener =
                (_, outcome) -> {
                    synchronized (this) {
                        tested.accept(done.incrementAndGet());
                    }
                    if (outcome instanceof RunLog.Threw) {
                        givenUp.set(true);
                    }
                    return !givenUp.get();
                };
        var task = new FutureTask<>(() -> half(true, listener, givenUp));
        Thread thread = Thread.ofPlatform().daemon().name("second-half").start(task);
        try {
            RunLog first = half(false, listener, givenUp);
            RunLog second = task.get();
            if (first.ending() == RunLog.Ending.COMPLETE
                    && second.ending() == RunLog.Ending.COMPLETE) {
                boolean isInTime =
                        first.elapsed().plus(second.elapsed()).compareTo(run.limits().wall()) < 0;
                return isInTime ? Optional.of(merged(first, second)) : Optional.empty();
            }
            return first.ending() == RunLog.Ending.DIED
                            && first.outcomes().size() < moved.nextSetBit(0)
                    ? Optional.of(first)
                    : Optional.empty();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } finally {
            givenUp.set(true);
            thread.interrupt();
        }
    }

    private RunLog half(boolean isSecond, Runner.Listener listener, AtomicBoolean givenUp)
            throws IOException, InterruptedException {
        List<String> inputs =
                IntStream.range(0, run.cases().size())
                        .filter(i -> moved.get(i) == isSecond)
                        .mapToObj(i -> run.cases().get(i).input())
                        .toList();
        Limits limits =
                run.limits()
                        .withOutputBytes(run.limits().outputBytes() / 2)
                        .withWall(run.limits().cpuMin().multipliedBy(WALL_TIMES_LEAST));
        RunLog log = runner.run(run.program(), limits, cpuPerTest, inputs, listener);
        if (log.ending() != RunLog.Ending.COMPLETE) {
            givenUp.set(true);
        }
        return log;
    }

    private RunLog merged(RunLog first, RunLog second) {
        var outcomes = new ArrayList<RunLog.Outcome>();
        var printed = new ArrayList<>(List.of(first.printedDuring(-1)));
        for (int test = 0, inFirst = 0, inSecond = 0; test < run.cases().size(); test++) {
            RunLog log = moved.get(test) ? second : first;
            int index = moved.get(test) ? inSecond++ : inFirst++;
            outcomes.add(log.outcomes().get(index));
            printed.add(log.printedDuring(index));
        }
        return new RunLog(
                outcomes,
                printed,
                first.unloadable(),
                RunLog.Ending.COMPLETE,
                first.exit(),
                0,
                Math.max(first.memoryBytesMax(), second.memoryBytesMax()),
                first.elapsed().compareTo(second.elapsed()) > 0
                        ? first.elapsed()
                        : second.elapsed());
    }
}
