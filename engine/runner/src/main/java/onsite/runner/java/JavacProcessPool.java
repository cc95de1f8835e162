package onsite.runner.java;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.LinkedBlockingDeque;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.runner.language.PrestartedProcessPool;
import onsite.runner.sandbox.ProcessDeadline;
import onsite.runner.sandbox.SandboxedProcess;
import onsite.runner.wire.Json;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A pool of warm, sandboxed javac processes. A worker is replaced after a fixed number of compilations, or on any
/// failure. A fresh worker then retries the compilation, so a killed worker doesn't cost anyone a verdict.
public final class JavacProcessPool implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JavacProcessPool.class);
    private static final int ATTEMPTS_MAX = 3;
    private static final int COMPILATIONS_MAX = 1_000;
    private static final long SECONDS_MAX = 15;
    private static final int REPLY_CHARACTERS_MAX = 64 << 20;

    private final PrestartedProcessPool.Starter starter;

    /// LIFO, so that additional workers start only when they're needed.
    private final LinkedBlockingDeque<WorkerHolder> idle = new LinkedBlockingDeque<>();

    /// @param forOnePerson lets javac keep its symbols between compilations
    public JavacProcessPool(JavaToolchain jdk, int size, boolean forOnePerson) {
        this.starter = () -> jdk.startCompileWorker(forOnePerson);
        for (int i = 0; i < size; i++) {
            idle.add(new WorkerHolder());
        }
    }

    /// The kind of source: a program that must also compile elsewhere, a solution, which gets default imports, or
    /// an author's tests, which can use the `onsite.tests` DSL.
    public enum Mode {
        PLAIN,
        SOLUTION,
        AUTHOR
    }

    public sealed interface Outcome {}

    /// @param classes bytes by binary name
    public record Compiled(Map<String, byte[]> classes) implements Outcome {}

    public record Rejected(List<CompilerMessage> messages) implements Outcome {}

    /// Starts a worker unless one is already running.
    public void warmUp() throws IOException, InterruptedException {
        WorkerHolder holder = idle.take();
        try {
            holder.worker();
        } finally {
            idle.push(holder);
        }
    }

    /// Stops the workers that have been idle for this long, except the most recently used one.
    public void closeUnused(Duration time) {
        for (WorkerHolder holder : idle.stream().skip(1).toList()) {
            if (System.nanoTime() - holder.usedAt > time.toNanos() && idle.remove(holder)) {
                holder.discard();
                idle.addLast(holder);
            }
        }
    }

    /// @throws IOException if javac could not be run at all
    public Outcome compile(Mode mode, Map<String, String> files) throws IOException, InterruptedException {
        WorkerHolder holder = idle.take();
        try {
            for (int attempt = 1; attempt < ATTEMPTS_MAX; attempt++) {
                Optional<Outcome> outcome = attempt(holder, mode, files);
                if (outcome.isPresent()) {
                    return outcome.get();
                }
            }
            return attempt(holder, mode, files)
                    .orElseThrow(() -> new IOException("the compiler was killed repeatedly"));
        } finally {
            idle.push(holder);
        }
    }

    /// @return empty if the worker died without replying
    private static Optional<Outcome> attempt(WorkerHolder holder, Mode mode, Map<String, String> files)
            throws IOException, InterruptedException {
        Worker worker = holder.worker();
        try {
            return Optional.of(worker.compile(mode, files));
        } catch (IOException e) {
            holder.discard();
            return worker.tooSlow || worker.outOfMemory()
                    ? Optional.of(rejected("the compiler used more time or memory than it is given"))
                    : Optional.empty();
        }
    }

    private static Outcome rejected(String reason) {
        return new Rejected(List.of(CompilerMessage.general(reason)));
    }

    @Override
    public void close() {
        for (WorkerHolder holder = idle.poll(); holder != null; holder = idle.poll()) {
            holder.discard();
        }
    }

    /// Holds one lazily started worker. Used by one thread at a time.
    private final class WorkerHolder {
        private @Nullable Worker worker;
        private volatile long usedAt = System.nanoTime();

        Worker worker() throws IOException {
            usedAt = System.nanoTime();
            Worker current = worker;
            if (current != null && (current.compilations >= COMPILATIONS_MAX || !current.process.isAlive())) {
                discard();
                current = null;
            }
            if (current == null) {
                current = new Worker(started());
                worker = current;
            }
            return current;
        }

        private SandboxedProcess started() throws IOException {
            for (int attempt = 1; attempt < ATTEMPTS_MAX; attempt++) {
                try {
                    return PrestartedProcessPool.startReady(starter, "javac");
                } catch (IOException e) {
                    LOG.debug("a compile worker did not start: {}", e.getMessage());
                }
            }
            return PrestartedProcessPool.startReady(starter, "javac");
        }

        void discard() {
            if (worker != null) {
                worker.process.close();
                worker = null;
            }
        }
    }

    private static final class Worker {
        private final SandboxedProcess process;
        private final Writer requests;
        private final BufferedReader replies;
        private boolean tooSlow;
        private int compilations;

        Worker(SandboxedProcess process) {
            this.process = process;
            this.requests = new OutputStreamWriter(process.input(), StandardCharsets.UTF_8);
            this.replies = new BufferedReader(new InputStreamReader(process.output(), StandardCharsets.UTF_8));
        }

        Outcome compile(Mode mode, Map<String, String> files) throws IOException {
            compilations++;
            var sources = new TreeMap<String, byte[]>();
            files.forEach((name, text) -> sources.put(name, text.getBytes(StandardCharsets.UTF_8)));
            String request = mode.name() + "\n" + JavaProgram.lines(sources);
            var deadline = new ProcessDeadline(process, SECONDS_MAX);
            try (deadline) {
                requests.append(request).flush();
                return readOutcome();
            } catch (RuntimeException e) { // a dying JVM says what it died of where replies go
                throw new IOException("the compiler's answer makes no sense", e);
            } finally {
                tooSlow = deadline.passed();
            }
        }

        boolean outOfMemory() throws InterruptedException {
            process.kill();
            return process.await().outOfMemory();
        }

        private Outcome readOutcome() throws IOException {
            boolean success = line().equals("ok");
            var messages = new ArrayList<CompilerMessage>();
            for (int i = Integer.parseInt(line()); i > 0; i--) {
                JsonNode message = Json.MAPPER.readTree(line());
                messages.add(new CompilerMessage(
                        message.path("file").asText(),
                        message.path("line").asInt(),
                        message.path("column").asInt(),
                        message.path("error").asBoolean(),
                        message.path("message").asText()));
            }
            var classes = new TreeMap<String, byte[]>();
            long size = 0;
            for (int i = Integer.parseInt(line()); i > 0; i--) {
                String line = line();
                size += line.length();
                if (size > REPLY_CHARACTERS_MAX) {
                    throw new IOException("the compiler's answer is too large");
                }
                int space = line.indexOf(' ');
                classes.put(line.substring(0, space), Base64.getDecoder().decode(line.substring(space + 1)));
            }
            if (!success && messages.isEmpty()) {
                throw new IOException("the compiler refused without a reason");
            }
            return success ? new Compiled(classes) : new Rejected(messages);
        }

        private String line() throws IOException {
            String line = replies.readLine();
            if (line == null) {
                throw new IOException("the compiler ended");
            }
            return line;
        }
    }
}
