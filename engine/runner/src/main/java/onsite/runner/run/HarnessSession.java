package onsite.runner.run;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Limits;
import onsite.exercise.Signature;
import onsite.harness.RequestFrame;
import onsite.runner.java.JavaProgram;
import onsite.runner.language.Program;
import onsite.runner.sandbox.ExitStatus;
import onsite.runner.sandbox.SandboxedProcess;
import onsite.runner.wire.InputEncoder;

/// One process of a submission that takes several batches of tests, where [FunctionSubmissionRunner#run] would start a
/// process for each. Not thread-safe.
///
/// The submission may keep state between batches, so confirm any conclusion in a fresh process.
public final class HarnessSession implements AutoCloseable {
    private static final long PRINTED_BYTES_MAX = 1L << 30;
    private static final long ANSWER_BYTES_MAX = 256L << 20;

    private final Signature signature;
    private final InputEncoder encoder;
    private final SandboxedProcess process;
    private final LimitWatchdog watch;
    private final Thread watching;
    private final OutputSplitter printed;
    private final Thread printing;
    private final AnswerReader answers;
    private final OutputStream questions;
    private int asked;
    private boolean ended;

    HarnessSession(
            Program program, InputEncoder encoder, Limits limits, Duration cpuPerTest, String nonce, long memoryBytes)
            throws IOException, InterruptedException {
        this.signature = program.signature();
        this.encoder = encoder;
        process = program.start(limits);
        watch = new LimitWatchdog(process, cpuPerTest, limits.wall(), memoryBytes);
        printed = new OutputSplitter(nonce, PRINTED_BYTES_MAX, () -> watch.end(RunLog.Ending.OUTPUT));
        watching = Thread.ofPlatform().daemon().name("watch").start(watch::keep);
        printing = Thread.ofPlatform().daemon().name("prints").start(() -> printed.read(process.errors()));
        answers = new AnswerReader(nonce, watch, process.output(), ANSWER_BYTES_MAX);
        questions = new BufferedOutputStream(process.input(), 1 << 16);
        write(List.of(), program.header(nonce));
    }

    /// @return the outcomes in input order; fewer than the inputs only if the process ended
    public List<RunLog.Outcome> ask(List<String> inputs) throws InterruptedException {
        if (ended || inputs.isEmpty()) {
            return List.of();
        }
        List<RequestFrame> frames =
                inputs.stream().map(input -> frame(RequestFrame.TEST, input)).toList();
        answers.expect(signature, inputs);
        return exchange(frames);
    }

    /// Runs a test to measure its memory. The answer is `[allocated,live,input]`, in bytes.
    ///
    /// @param looks the number of live heap samples
    /// @return empty if the process ended
    public Optional<RunLog.Outcome> measureMemory(String input, int looks) throws InterruptedException {
        if (ended) {
            return Optional.empty();
        }
        RequestFrame frame = frame(RequestFrame.WEIGH + looks, input);
        answers.expectWeight();
        return exchange(List.of(frame)).stream().findFirst();
    }

    private RequestFrame frame(int kind, String input) {
        try {
            return new RequestFrame(kind, encoder.encode(signature, input));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<RunLog.Outcome> exchange(List<RequestFrame> frames) throws InterruptedException {
        int before = asked;
        Thread feeding = Thread.ofPlatform().daemon().name("tests").start(() -> write(frames, ""));
        ended = !answers.readExpected();
        if (ended) {
            process.kill();
        }
        feeding.join();
        asked = answers.outcomes().size();
        return List.copyOf(answers.outcomes().subList(before, asked));
    }

    /// Resets the wall time, and changes the CPU limit.
    ///
    /// @return whether the process is still running
    public boolean renewLimits(Duration cpuPerTest) {
        watch.restart(cpuPerTest);
        return !ended && process.isAlive();
    }

    /// Switches to another program with the same signature, and resets the wall time. If the current program left
    /// threads running, the process exits at the next request instead.
    ///
    /// @param cpuPerTest for the new program
    public void replace(JavaProgram next, Duration cpuPerTest) {
        watch.restart(cpuPerTest);
        write(List.of(new RequestFrame(RequestFrame.PROGRAM, new byte[0])), next.classLines());
    }

    private void write(List<RequestFrame> frames, String lines) {
        try {
            for (RequestFrame frame : frames) {
                frame.writeTo(questions);
            }
            questions.write(lines.getBytes(StandardCharsets.UTF_8));
            questions.flush();
        } catch (IOException e) {
            // the process has exited, which reading the answers will detect
        }
    }

    /// CPU time that the process has used so far.
    public long cpuNanos() {
        return process.cpuNanos();
    }

    /// Whether the process has exited, so that it takes no more tests.
    public boolean hasEnded() {
        return ended;
    }

    /// The reason why a process that [#hasEnded] stopped.
    public RunLog.Ending ending() throws InterruptedException {
        ExitStatus exit = process.await();
        RunLog.Ending ending = watch.finish();
        return ending == RunLog.Ending.DIED && exit.outOfMemory() ? RunLog.Ending.MEMORY : ending;
    }

    /// The start of the output of a process that [#hasEnded].
    public String printed() throws InterruptedException {
        printing.join();
        return String.join("", printed.parts());
    }

    @Override
    public void close() {
        var _ = watch.finish();
        process.kill();
        try {
            watching.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.close();
    }
}
