package onsite.runner.run;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import onsite.exercise.Limits;
import onsite.exercise.Signature;
import onsite.harness.RequestFrame;
import onsite.runner.language.Program;
import onsite.runner.sandbox.ExitStatus;
import onsite.runner.sandbox.HostFailure;
import onsite.runner.sandbox.SandboxedProcess;

/// One process of a submission, with the threads that feed it, watch it and read its output. It takes one batch of
/// tests, or two with a pause in between. Not thread-safe.
final class TestProcess implements AutoCloseable {
    private static final long DEAF_MILLIS_MAX = 2_000;

    private final Signature signature;
    private final String header;
    private final SandboxedProcess process;
    private final LimitWatchdog watch;
    private final OutputSplitter printed;
    private final DrainableInputStream errors;
    private final AnswerReader answers;
    private final OutputStream requests;
    private final Thread watching;
    private final Thread printing;
    private boolean isPaused;

    /// @param frames one for each input
    /// @param marksMax how many markers the harness may print for this batch
    record Batch(
            List<String> inputs, List<RequestFrame> frames, int marksMax, FunctionSubmissionRunner.Listener listener) {}

    /// @param polledMemoryBytes the memory limit; 0 if the kernel enforces it
    /// @param answerBytesMax for all batches together
    TestProcess(
            Program program,
            Limits limits,
            Duration cpuPerTest,
            String nonce,
            long polledMemoryBytes,
            long answerBytesMax)
            throws IOException, InterruptedException {
        signature = program.signature();
        header = program.header(nonce);
        process = program.start(limits);
        try {
            process.beginMemoryMeasurement();
            watch = new LimitWatchdog(process, cpuPerTest, limits.wall(), polledMemoryBytes);
        } catch (RuntimeException e) {
            process.close();
            throw e;
        }
        printed = new OutputSplitter(nonce, limits.outputBytes(), () -> watch.end(RunLog.Ending.OUTPUT));
        errors = new DrainableInputStream(process.errors(), process::isAlive);
        answers = new AnswerReader(nonce, watch, new BatchingInputStream(process.output()), answerBytesMax);
        answers.hurryAfterError();
        requests = new BufferedOutputStream(process.input(), 1 << 16);
        watching = Thread.ofPlatform().daemon().name("watch").start(watch::keep);
        printing = Thread.ofPlatform().daemon().name("prints").start(() -> printed.read(errors));
    }

    /// Whether it has answered every test so far, and waits for more.
    boolean isPaused() {
        return isPaused && process.isAlive();
    }

    /// Gives the next batch its own wall time and CPU limit.
    void renewLimits(Duration cpuPerTest) {
        watch.restart(cpuPerTest);
    }

    /// @param isLast whether the process ends afterward. Otherwise it pauses, if it answers every test
    /// @return only this batch's outcomes and output
    RunLog run(Batch batch, boolean isLast) throws IOException, InterruptedException {
        long began = System.nanoTime();
        int before = answers.outcomes().size();
        printed.expectMarks(before + batch.marksMax());
        answers.expect(signature, batch.inputs(), batch.listener());
        String lines = isPaused ? "" : header;
        Thread feeding = Thread.ofPlatform().daemon().name("tests").start(() -> feed(lines, batch.frames(), isLast));

        boolean complete = isLast ? answers.readToEnd() : answers.readExpected();
        long memory = process.memoryBytesMax();
        long unanswered = complete ? 0 : watch.unansweredCpuNanos() / 1_000;
        isPaused = complete && !isLast && errors.awaitDrained(printing);
        ExitStatus exit = isPaused ? new ExitStatus(0, false) : end(complete);
        RunLog.Ending ending = complete ? RunLog.Ending.COMPLETE : watch.finish();
        if (!isPaused) {
            feeding.join();
        }

        List<String> parts = printed.parts();
        if (answers.outcomes().isEmpty()) {
            HostFailure.requireStarted(exit, String.join("", parts));
        }
        return new RunLog(
                answers.outcomes().subList(before, answers.outcomes().size()),
                before == 0
                        ? parts
                        : Stream.concat(Stream.of(""), parts.stream().skip(before + 1L))
                                .toList(),
                answers.unloadable().or(answers::doubt),
                ending,
                exit,
                unanswered,
                memory,
                Duration.ofNanos(System.nanoTime() - began));
    }

    private void feed(String lines, List<RequestFrame> frames, boolean isLast) {
        try {
            requests.write(lines.getBytes(StandardCharsets.UTF_8));
            for (RequestFrame frame : frames) {
                frame.writeTo(requests);
            }
            if (isLast) {
                requests.close();
            } else {
                requests.flush();
            }
        } catch (IOException _) {
            // the process exited before reading everything, which reading the answers will detect
        }
    }

    private ExitStatus end(boolean complete) throws InterruptedException {
        if (complete || answers.unloadable().isPresent()) {
            process.kill(); // nothing that the submission left running goes on
        }
        killIfLingering();
        ExitStatus exit = process.await();
        var _ = watch.finish();
        LockSupport.unpark(printing);
        watching.join();
        printing.join();
        return exit;
    }

    /// Kills a process that keeps running after its answer stream has closed.
    private void killIfLingering() {
        var _ = process.onExit()
                .orTimeout(DEAF_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .handle((ended, late) -> {
                    if (late != null) {
                        process.kill();
                    }
                    return ended;
                });
    }

    @Override
    public void close() {
        var _ = watch.finish();
        process.close();
    }
}
