package onsite.incident.live;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.runner.run.ProgramGroup;
import onsite.runner.run.RunningProgram;

/// The client for the supervisor process in the sandbox. A command is a line with an id and URL-encoded arguments; all
/// output is JSON lines. Thread-safe.
final class SupervisorClient implements AutoCloseable {
    private static final int PATIENCE_SECONDS = 60;
    private static final int LINE_BYTES_MAX = 2 << 20;

    private final ProgramGroup job;
    private final RunningProgram program;
    private final Map<Long, CompletableFuture<JsonNode>> waiting = new ConcurrentHashMap<>();
    private final AtomicLong commands = new AtomicLong();
    private volatile boolean ended;

    /// Receives every line that isn't a reply, on one thread.
    interface Listener {
        void heard(TelemetryLine line, String text) throws IOException;
    }

    SupervisorClient(ProgramGroup job, RunningProgram program) {
        this.job = job;
        this.program = program;
    }

    void listen(Listener listener) {
        Thread.ofPlatform().daemon().name("shop").start(() -> {
            try (InputStream in = program.output()) {
                read(in, listener);
            } catch (IOException _) {
                // The process was stopped during the read.
            } finally {
                close();
            }
        });
    }

    private void read(InputStream in, Listener listener) throws IOException {
        var line = new ByteArrayOutputStream();
        byte[] buffer = new byte[1 << 16];
        for (int count = in.read(buffer); count >= 0 && line.size() < LINE_BYTES_MAX; count = in.read(buffer)) {
            int from = 0;
            for (int at = 0; at < count; at++) {
                if (buffer[at] == '\n') {
                    line.write(buffer, from, at - from);
                    heard(line.toString(StandardCharsets.UTF_8), listener);
                    line.reset();
                    from = at + 1;
                }
            }
            line.write(buffer, from, count - from);
        }
    }

    private void heard(String text, Listener listener) throws IOException {
        TelemetryLine line = TelemetryLine.parse(text).orElse(null);
        if (line != null && line.json().has("reply")) {
            Optional.ofNullable(waiting.get(line.json().path("reply").asLong()))
                    .ifPresent(reply -> reply.complete(line.json()));
        } else if (line != null) {
            listener.heard(line, text);
        }
    }

    /// Sends a command and waits for its result.
    ///
    /// @throws ShopException if the supervisor refuses it, doesn't answer, or has exited
    JsonNode ask(Object... words) {
        long id = commands.incrementAndGet();
        var reply = new CompletableFuture<JsonNode>();
        waiting.put(id, reply);
        try {
            send(id
                    + Stream.of(words)
                            .map(word -> " " + URLEncoder.encode(word.toString(), StandardCharsets.UTF_8))
                            .collect(Collectors.joining()));
            JsonNode answer = reply.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            if (answer.has("refusal")) {
                throw ShopException.refused(answer.path("refusal").asText());
            }
            return answer.path("result");
        } catch (TimeoutException _) {
            throw new ShopException(ShopException.Reason.BUSY, "The shop didn't answer within a minute.");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw ShopException.broken("The shop is closing.");
        } catch (IOException | ExecutionException _) {
            throw ShopException.broken("The shop has stopped.");
        } finally {
            waiting.remove(id);
        }
    }

    private synchronized void send(String line) throws IOException {
        if (ended) {
            throw new IOException("ended");
        }
        program.input().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        program.input().flush();
    }

    boolean isRunning() {
        return !ended;
    }

    Duration cpu() {
        return Duration.ofNanos(program.cpuNanos());
    }

    @Override
    public void close() {
        ended = true;
        job.close();
        waiting.values().forEach(reply -> reply.completeExceptionally(new IOException("ended")));
    }
}
