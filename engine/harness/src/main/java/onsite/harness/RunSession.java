package onsite.harness;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.Signature;
import onsite.exercise.Type;
import onsite.exercise.text.HumanFormat;
import onsite.harness.EntryPoint.Prepared;
import org.jspecify.annotations.Nullable;

/// Loads one submission and runs its tests.
///
/// The judge sends the nonce, the signature, the classes, then a [RequestFrame] for each test. Each test gets a
/// one-line reply: the nonce, a kind, the call's CPU time in nanoseconds, and the payload. For a memory measurement,
/// the payload of `ok` is the [HeapMeter.Usage], `[allocated,live,input]`.
///
/// | kind    | payload |
/// |---------|---------|
/// | `entry` | a message: the required class or method is missing; nothing follows |
/// | `ok`    | the answer; see `onsite.runner.wire` |
/// | `wrong` | a message: the answer doesn't fit its type |
/// | `error` | JSON with the exception's `type`, `message` and `line`; `onsite.Deadlock` is the type of a deadlock |
/// | `step`  | a snapshot, while a test is being recorded |
/// | `end`   | nothing: every test was run |
///
/// [RequestFrame#PROGRAM] switches to another program with the same signature. It gets its own class loader, so it
/// shares no static state with the previous one. If that one left a thread running, the session ends instead.
final class RunSession {
    private static final int MESSAGE_CHARACTERS_MAX = 2_000;

    private final ProtocolReader in;
    private final OutputStream answers;
    private final MarkedPrintStream prints;
    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private volatile String nonce = "";
    private volatile boolean testing;
    private int steps;

    /// @param prints the submission's standard output
    RunSession(ProtocolReader in, OutputStream answers, MarkedPrintStream prints) {
        this.in = in;
        this.answers = answers;
        this.prints = prints;
    }

    void run() {
        try {
            nonce = in.require();
            Signature signature = in.requireSignature();
            Optional<EntryPoint> loaded = entry(signature);
            int threadsBefore = Thread.activeCount();
            int index = 0;
            for (RequestFrame frame = in.nextFrame(); frame != null && loaded.isPresent(); frame = in.nextFrame()) {
                if (frame.kind() == RequestFrame.PROGRAM) {
                    if (Thread.activeCount() > threadsBefore) {
                        return;
                    }
                    loaded = entry(signature);
                    continue;
                }
                EntryPoint entry = loaded.get();
                mark(index++);
                testing = true;
                if (frame.kind() == RequestFrame.RECORD) {
                    StepRecorder.start(this::step);
                    test(signature, entry, frame.body());
                } else if (frame.kind() == RequestFrame.TEST) {
                    test(signature, entry, frame.body());
                } else {
                    weigh(new HeapMeter(signature, entry), frame);
                }
                testing = false;
            }
            if (loaded.isPresent()) {
                send("end", 0, "");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Reads and loads a program.
    ///
    /// @return empty if it doesn't match the signature, after reporting that to the judge
    private Optional<EntryPoint> entry(Signature signature) throws IOException {
        Map<String, byte[]> classes = in.requireClasses();
        try {
            EntryPoint entry = found(signature, classes);
            if (signature instanceof Signature.Function function
                    && function.answer() instanceof Signature.Answer.RoundTrip) {
                entry.separate(found(signature, classes));
            }
            return Optional.of(entry);
        } catch (MissingEntryPointException | LinkageError e) {
            send("entry", 0, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private static EntryPoint found(Signature signature, Map<String, byte[]> classes) {
        var loader = new MemoryClassLoader(classes, RunSession.class.getClassLoader());
        return EntryPointFinder.find(signature, loader, List.copyOf(classes.keySet()));
    }

    boolean isTesting() {
        return testing;
    }

    /// Reports that the current test is deadlocked. Called from another thread.
    void deadlocked(StackTraceElement[] waiting) {
        var thrown = new IllegalStateException();
        thrown.setStackTrace(waiting);
        try {
            prints.flush();
            send("error", 0, described("onsite.Deadlock", thrown));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes a marker to the submission's output, so that the judge knows where the next test's output begins.
    private void mark(int index) {
        String mark = "\u0001" + nonce + " " + index + "\n";
        if (index == 0) { // at once: it also says that the program could be loaded
            prints.print(mark);
            prints.flush();
        } else {
            prints.beginWith(mark);
        }
    }

    private void step(String snapshot) {
        try {
            send("step", 0, snapshot);
            mark(++steps);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void test(Signature signature, EntryPoint entry, byte[] test) throws IOException {
        var clock = new CpuClock(threads);
        try {
            var answer = new StringBuilder();
            if (signature instanceof Signature.Function function) {
                Prepared call = entry.read(function, test);
                clock.start();
                Object result = entry.call(function, call);
                clock.stop();
                writeAnswer(function, entry.answerCodec(), call, result, answer);
            } else {
                EntryPoint.CallSequence sequence = entry.read((Signature.ClassOf) signature, test);
                writeResults(entry.codec(), sequence.calls(), runCalls(entry, sequence, clock), answer);
            }
            prints.flush();
            send("ok", clock.nanos(), answer);
        } catch (InvocationTargetException e) {
            prints.flush();
            send("error", clock.nanos(), described(e.getCause() == null ? e : e.getCause()));
        } catch (TypeMismatchException e) {
            prints.flush();
            send("wrong", clock.nanos(), String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) {
            // A submission class failed to load, or serializing its answer ran submission code that threw.
            prints.flush();
            Throwable cause = e instanceof ExceptionInInitializerError && e.getCause() != null ? e.getCause() : e;
            send("error", clock.nanos(), described(cause));
        }
    }

    /// Constructs one object and makes all calls on it, in order.
    ///
    /// @return each call's result, or a [Written] snapshot of it
    private static List<@Nullable Object> runCalls(EntryPoint entry, EntryPoint.CallSequence sequence, CpuClock clock)
            throws InvocationTargetException {
        var results = new ArrayList<@Nullable Object>(sequence.calls().size());
        clock.start();
        Object target = entry.construct(sequence.arguments());
        for (Prepared call : sequence.calls()) {
            Object result = EntryPoint.call(target, call);
            Type type = call.operation().result();
            if (type instanceof Type.Scalar || type == Type.Nothing.VOID) {
                results.add(result);
            } else {
                clock.stop();
                var text = new StringBuilder();
                entry.codec().write(type, result, text);
                results.add(new Written(text.toString()));
                clock.start();
            }
        }
        clock.stop();
        return results;
    }

    /// A JSON snapshot of a mutable result, such as the submission's own list, which later calls could modify.
    private record Written(String json) {}

    private void weigh(HeapMeter meter, RequestFrame frame) throws IOException {
        try {
            HeapMeter.Usage usage = meter.measure(frame.body(), frame.kind() - RequestFrame.WEIGH);
            send("ok", 0, "[" + usage.allocated() + "," + usage.live() + "," + usage.input() + "]");
        } catch (InvocationTargetException e) {
            send("error", 0, described(e.getCause() == null ? e : e.getCause()));
        } catch (InterruptedException | RuntimeException | Error e) {
            send("error", 0, described(e));
        }
    }

    private static void writeAnswer(
            Signature.Function function, ValueCodec codec, Prepared call, @Nullable Object result, StringBuilder out) {
        Signature.Answer answer = function.answer();
        Optional<String> argument =
                answer instanceof Signature.Answer.Copy copy ? Optional.of(copy.name()) : answer.argument();
        if (argument.isEmpty()) {
            codec.write(function.answerType(), result, out);
            return;
        }
        Object changed = call.arguments()[function.position(argument.get())];
        if (answer instanceof Signature.Answer.Argument) {
            codec.write(function.answerType(), changed, out);
        } else {
            codec.write(function.method().result(), result, out.append('['));
            codec.write(function.answerType(), changed, out.append(','));
            out.append(']');
        }
    }

    private static void writeResults(
            ValueCodec codec, List<Prepared> calls, List<@Nullable Object> results, StringBuilder out) {
        out.append('[');
        for (int i = 0; i < calls.size(); i++) {
            out.append(i == 0 ? "" : ",");
            Type type = calls.get(i).operation().result();
            if (type == Type.Nothing.VOID) {
                out.append("null");
            } else if (results.get(i) instanceof Written(String json)) {
                out.append(json);
            } else {
                codec.write(type, results.get(i), out);
            }
        }
        out.append(']');
    }

    private void send(String kind, long cpuNanos, CharSequence payload) throws IOException {
        String line =
                nonce + " " + kind + " " + cpuNanos + " " + payload.toString().replace('\n', ' ') + "\n";
        answers.write(line.getBytes(StandardCharsets.UTF_8));
        answers.flush();
    }

    private static CharSequence described(Throwable thrown) {
        return described(thrown.getClass().getName(), thrown);
    }

    private static CharSequence described(String type, Throwable thrown) {
        var out = new StringBuilder("{\"type\":");
        JsonWriter.string(out, type);
        out.append(",\"message\":");
        JsonWriter.string(out, HumanFormat.truncate(messageOf(thrown), MESSAGE_CHARACTERS_MAX));
        return out.append(",\"line\":").append(lineOf(thrown)).append('}');
    }

    /// The submission's line that threw; 0 if unknown.
    private static int lineOf(Throwable thrown) {
        for (StackTraceElement frame : thrown.getStackTrace()) {
            if (AccessorGenerator.isOurs(frame) || frame.getClassName().startsWith("onsite.harness.")) {
                break;
            }
            if (MemoryClassLoader.NAME.equals(frame.getClassLoaderName()) && frame.getLineNumber() > 0) {
                return frame.getLineNumber();
            }
        }
        return 0;
    }

    private static String messageOf(Throwable thrown) {
        try {
            return String.valueOf(thrown.getMessage());
        } catch (RuntimeException | Error hostile) { // getMessage can be the submission's own code
            return "";
        }
    }
}
