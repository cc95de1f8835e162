package onsite.runner.run;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import onsite.exercise.Limits;
import onsite.exercise.Signature;
import onsite.harness.RequestFrame;
import onsite.runner.language.Program;
import onsite.runner.sandbox.ExitStatus;
import onsite.runner.sandbox.HostFailure;
import onsite.runner.sandbox.SandboxedProcess;
import onsite.runner.wire.InputEncoder;

/// Runs a function-style submission on test inputs, through its language's harness. Thread-safe.
public final class FunctionSubmissionRunner {
    private static final long ANSWER_BYTES_MAX = 64L << 20;
    private static final long ANSWER_BYTES_MIN = 32L << 20;
    private static final long ANSWER_PER_INPUT = 16;

    /// The limit on attempts after an outside kill. A program can fake one, but then it does so every time.
    private static final int RUNS_MAX = 3;

    /// More than the steps that a recorder can send before it's stopped.
    private static final int MARKS_OF_RECORDING_MAX = 100_000;

    private static final long DEAF_MILLIS_MAX = 2_000;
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

    /// Runs a program on all inputs. Stops when a test uses more than `cpuPerTest`, or when the tests after one
    /// that threw use that much in total. Retries if the process was killed from outside.
    ///
    /// @param listener receives each outcome, and decides whether to continue
    /// @throws IOException if no process could be started
    public RunLog run(Program program, Limits limits, Duration cpuPerTest, List<String> inputs, Listener listener)
            throws IOException, InterruptedException {
        RunLog log = once(RequestFrame.TEST, program, limits, cpuPerTest, inputs, listener);
        for (int run = 1; run < RUNS_MAX && log.endedFromOutside(); run++) {
            log = once(RequestFrame.TEST, program, limits, cpuPerTest, inputs, listener);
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
        String nonce = nonce();
        List<RequestFrame> frames = frames(kind, program.signature(), inputs);
        int marksMax = kind == RequestFrame.RECORD ? MARKS_OF_RECORDING_MAX : inputs.size();
        SandboxedProcess process = program.start(limits);
        long began = System.nanoTime();
        try (process) {
            process.beginMemoryMeasurement();
            var watch = new LimitWatchdog(
                    process, cpuPerTest, limits.wall(), kernelBoundsMemory ? 0 : limits.memoryBytes());
            var printed =
                    new OutputSplitter(nonce, marksMax, limits.outputBytes(), () -> watch.end(RunLog.Ending.OUTPUT));
            Thread watching = Thread.ofPlatform().daemon().name("watch").start(watch::keep);
            Thread printing = Thread.ofPlatform()
                    .daemon()
                    .name("prints")
                    .start(() -> printed.read(new BatchingInputStream(process.errors())));
            Thread feeding = Thread.ofPlatform()
                    .daemon()
                    .name("tests")
                    .start(() -> feed(process.input(), program.header(nonce), frames));
            var answers = new AnswerReader(
                    nonce, watch, new BatchingInputStream(process.output()), answerBytesMax(inputs), listener);
            answers.expect(program.signature(), inputs);
            answers.hurryAfterError();
            boolean complete = answers.readToEnd();
            long memory = process.memoryBytesMax();
            long unanswered = complete ? 0 : watch.unansweredCpuNanos() / 1_000;
            if (complete || answers.unloadable().isPresent()) {
                process.kill(); // nothing that the submission left running goes on
            }
            killIfLingering(process);
            ExitStatus exit = process.await();
            RunLog.Ending ending = complete ? RunLog.Ending.COMPLETE : watch.finish();
            watch.finish();
            watching.join();
            printing.join();
            feeding.join();
            if (answers.outcomes().isEmpty()) {
                HostFailure.requireStarted(exit, String.join("", printed.parts()));
            }
            return new RunLog(
                    answers.outcomes(),
                    printed.parts(),
                    answers.unloadable().or(answers::doubt),
                    ending,
                    exit,
                    unanswered,
                    memory,
                    Duration.ofNanos(System.nanoTime() - began));
        }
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

    /// Kills a process that keeps running after its answer stream has closed.
    private static void killIfLingering(SandboxedProcess process) {
        var _ = process.onExit()
                .orTimeout(DEAF_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .handle((ended, late) -> {
                    if (late != null) {
                        process.kill();
                    }
                    return ended;
                });
    }

    private static void feed(OutputStream stream, String header, List<RequestFrame> frames) {
        try (var out = new BufferedOutputStream(stream, 1 << 16)) {
            out.write(header.getBytes(StandardCharsets.UTF_8));
            for (RequestFrame frame : frames) {
                frame.writeTo(out);
            }
        } catch (IOException e) {
            // the process exited before reading everything, which reading the answers will detect
        }
    }
}
