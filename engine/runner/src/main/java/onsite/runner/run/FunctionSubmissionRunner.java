package onsite.runner.run;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import onsite.exercise.Limits;
import onsite.exercise.Signature;
import onsite.harness.RequestFrame;
import onsite.runner.language.Program;
import onsite.runner.wire.InputEncoder;

/// Runs a function-style submission on test inputs, through its language's harness. Thread-safe.
public final class FunctionSubmissionRunner implements TestRunner {
    private static final long ANSWER_BYTES_MAX = 64L << 20;
    private static final long ANSWER_BYTES_MIN = 32L << 20;
    private static final long ANSWER_PER_INPUT = 16;

    /// The limit on attempts after an outside kill. A program can fake one, but then it does so every time.
    private static final int RUNS_MAX = 3;

    /// More than the steps that a recorder can send before it's stopped.
    private static final int MARKS_OF_RECORDING_MAX = 100_000;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final boolean kernelBoundsMemory;
    private final InputEncoder encoder = new InputEncoder();

    /// @param kernelBoundsMemory whether cgroups enforce the memory limit; otherwise it's polled
    public FunctionSubmissionRunner(boolean kernelBoundsMemory) {
        this.kernelBoundsMemory = kernelBoundsMemory;
    }

    /// Receives each test's outcome during a run.
    @FunctionalInterface
    public interface Listener {
        /// @param test its index, from 0
        /// @return false to stop the run, which then ends as `FAILED` if there were more tests
        boolean goesOn(int test, RunLog.Outcome outcome);

        /// Receives a snapshot of a recorded test.
        ///
        /// @return false to stop the run
        default boolean stepped(String snapshot) {
            return true;
        }
    }

    /// Encodes inputs in advance, so that a run doesn't have to.
    public void prepare(Signature signature, List<String> inputs) throws IOException {
        var _ = frames(RequestFrame.TEST, signature, inputs);
    }

    private List<RequestFrame> frames(int kind, Signature signature, List<String> inputs) throws IOException {
        var frames = new ArrayList<RequestFrame>();
        for (String input : inputs) {
            frames.add(new RequestFrame(kind, encoder.encode(signature, input)));
        }
        return frames;
    }

    @Override
    public RunLog run(Program program, Limits limits, Duration cpuPerTest, List<String> inputs, Listener listener)
            throws IOException, InterruptedException {
        return retried(() -> once(RequestFrame.TEST, program, limits, cpuPerTest, inputs, listener));
    }

    interface Attempt {
        RunLog run() throws IOException, InterruptedException;
    }

    /// Tries again if the process was killed from outside.
    static RunLog retried(Attempt attempt) throws IOException, InterruptedException {
        RunLog log = attempt.run();
        for (int run = 1; run < RUNS_MAX && log.endedFromOutside(); run++) {
            log = attempt.run();
        }
        return log;
    }

    /// Runs a program on one input, and hands over a snapshot for each of its steps.
    ///
    /// @param steps returns false to stop the run
    /// @return a log whose output is split by step, not by test
    public RunLog record(Program program, Limits limits, Duration cpu, String input, Predicate<String> steps)
            throws IOException, InterruptedException {
        return once(RequestFrame.RECORD, program, limits, cpu, List.of(input), new Listener() {
            @Override
            public boolean goesOn(int test, RunLog.Outcome outcome) {
                return true;
            }

            @Override
            public boolean stepped(String snapshot) {
                return steps.test(snapshot);
            }
        });
    }

    private RunLog once(
            int kind, Program program, Limits limits, Duration cpuPerTest, List<String> inputs, Listener listener)
            throws IOException, InterruptedException {
        TestProcess.Batch batch = batch(kind, program.signature(), inputs, listener);
        try (TestProcess process = start(program, limits, cpuPerTest, inputs)) {
            return process.run(batch, true);
        }
    }

    TestProcess.Batch batch(int kind, Signature signature, List<String> inputs, Listener listener) throws IOException {
        int marksMax = kind == RequestFrame.RECORD ? MARKS_OF_RECORDING_MAX : inputs.size();
        return new TestProcess.Batch(inputs, frames(kind, signature, inputs), marksMax, listener);
    }

    TestProcess start(Program program, Limits limits, Duration cpuPerTest, List<String> inputs)
            throws IOException, InterruptedException {
        long polledMemoryBytes = kernelBoundsMemory ? 0 : limits.memoryBytes();
        return new TestProcess(program, limits, cpuPerTest, nonce(), polledMemoryBytes, answerBytesMax(inputs));
    }

    /// The limit on all answers together, which may be much larger than the inputs.
    private static long answerBytesMax(List<String> inputs) {
        long asked = inputs.stream().mapToLong(String::length).sum();
        return Math.min(ANSWER_BYTES_MAX, ANSWER_BYTES_MIN + ANSWER_PER_INPUT * asked);
    }

    /// Starts a process that takes several batches of tests.
    ///
    /// @param limits for the whole session; its output isn't kept
    /// @throws IOException if no process could be started
    public HarnessSession openSession(Program program, Limits limits, Duration cpuPerTest)
            throws IOException, InterruptedException {
        return new HarnessSession(
                program, encoder, limits, cpuPerTest, nonce(), kernelBoundsMemory ? 0 : limits.memoryBytes());
    }

    private static String nonce() {
        byte[] bytes = new byte[16];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
