package onsite.runner.postgres;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;
import onsite.runner.sandbox.PrivateNetwork;
import onsite.runner.sandbox.SandboxedProcess;

/// A PostgreSQL in single-user mode. Its user is a superuser, so run untrusted SQL only inside `SECURITY DEFINER`
/// functions of a plain role. Not thread-safe.
public final class PostgresProcess implements AutoCloseable {
    private static final String PROMPT = "backend> ";
    private static final String VALUE = " = \"";
    private static final int REPLY_BYTES_MAX = 32 << 20;
    private static final long POLL_MILLIS = 200;
    private static final long GRACE_SECONDS = 2;

    /// A process that waits this many times its limit without using it has hung, which isn't the candidate's fault.
    private static final int WALL_FACTOR = 20;

    private static final Duration SETUP_LIMIT = Duration.ofSeconds(60);

    /// The single-user process comes first, then its server, if it has one.
    private final List<SandboxedProcess> processes = new ArrayList<>();

    private final Optional<PrivateNetwork> network;
    private final byte[] buffer = new byte[1 << 16];
    private volatile Optional<Future<?>> watchdog = Optional.empty();
    private volatile Optional<Duration> exceeded = Optional.empty();

    private PostgresProcess(Optional<PrivateNetwork> network) {
        this.network = network;
    }

    /// Starts one, without the recipe's setup.
    static PostgresProcess start(PostgresInstallation installation, PostgresRecipe recipe) throws IOException {
        var postgres = new PostgresProcess(
                recipe.server() ? Optional.of(installation.sandbox().network()) : Optional.empty());
        try {
            for (boolean server : recipe.server() ? List.of(false, true) : List.of(false)) {
                postgres.processes.add(
                        installation.sandbox().start(installation.start(recipe.template(), server), postgres.network));
            }
            postgres.limit(SETUP_LIMIT);
            postgres.reply();
            for (String command : recipe.setup()) {
                postgres.execute(command);
            }
            postgres.stopWatching();
            return postgres;
        } catch (IOException | RuntimeException e) {
            postgres.close();
            throw new IOException("PostgreSQL didn't start: " + e.getMessage(), e);
        }
    }

    /// Limits the CPU time of everything from now on. A busy machine doesn't use it up.
    public void limit(Duration cpu) {
        stopWatching();
        long cpuEnd = cpuNanos() + cpu.toNanos();
        long wallEnd = System.nanoTime() + WALL_FACTOR * cpu.toNanos();
        Runnable check = () -> {
            boolean spent = cpuNanos() > cpuEnd;
            if (spent || System.nanoTime() - wallEnd > 0) {
                exceeded = spent ? Optional.of(cpu) : Optional.empty();
                stopWatching();
                stop();
            }
        };
        watchdog = Optional.of(ForkJoinPool.commonPool()
                .scheduleWithFixedDelay(check, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS));
    }

    private long cpuNanos() {
        return processes.stream().mapToLong(SandboxedProcess::cpuNanos).sum();
    }

    private void stopWatching() {
        watchdog.ifPresent(task -> task.cancel(false));
    }

    /// Calls a function from text to text. Text travels as hex, so that nothing in it can pass for a prompt.
    ///
    /// @throws PostgresLimitException if it exceeds a limit
    public String call(String function, String argument) throws IOException {
        String reply =
                required(send("SELECT encode(convert_to(" + function + "(" + hex(argument) + "), 'UTF8'), 'hex')"));
        int start = reply.lastIndexOf(VALUE) + VALUE.length();
        if (start < VALUE.length()) {
            throw new IOException(function + " returned nothing");
        }
        return new String(HexFormat.of().parseHex(reply, start, reply.indexOf('"', start)), StandardCharsets.UTF_8);
    }

    /// Calls a function that's expected to fail, and returns the raw log. Unlike a handler inside the database, the
    /// log has the error's position.
    public String log(String function, String argument) throws IOException {
        return send("SELECT " + function + "(" + hex(argument) + ")");
    }

    /// Runs trusted statements.
    public void execute(String sql) throws IOException {
        required(send(oneLine(sql)));
    }

    /// Single-user mode ends a command at a line break.
    static String oneLine(String sql) {
        return sql.contains("\n") ? "DO $$ BEGIN EXECUTE " + hex(sql) + "; END $$" : sql;
    }

    private static String hex(String text) {
        return "convert_from('\\x" + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8)) + "', 'UTF8')";
    }

    private static String required(String reply) throws IOException {
        int error = reply.indexOf("ERROR:");
        if (error >= 0) {
            throw new IOException(reply.substring(error).lines().findFirst().orElseThrow());
        }
        return reply;
    }

    private String send(String line) throws IOException {
        try {
            processes.getFirst().input().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            processes.getFirst().input().flush();
        } catch (IOException _) {
            throw ended("");
        }
        return reply();
    }

    private String reply() throws IOException {
        var reply = new StringBuilder();
        while (reply.indexOf(PROMPT, Math.max(0, reply.length() - PROMPT.length())) < 0) {
            int read = processes.getFirst().output().read(buffer);
            if (read < 0) {
                throw ended(reply.substring(Math.max(0, reply.length() - 500)));
            }
            if (reply.length() > REPLY_BYTES_MAX) {
                throw new PostgresLimitException(Verdict.OUTPUT_LIMIT_EXCEEDED, "Your SQL printed far too much.");
            }
            reply.append(new String(buffer, 0, read, StandardCharsets.ISO_8859_1));
        }
        return reply.toString();
    }

    private IOException ended(String lastWords) {
        if (exceeded.isPresent()) {
            return new PostgresLimitException(
                    Verdict.TIME_LIMIT_EXCEEDED,
                    "Your SQL was still running after "
                            + HumanFormat.count(exceeded.get().toSeconds(), "second") + ".");
        }
        try {
            if (processes.getFirst().await().outOfMemory()) {
                return PostgresLimitException.memory();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return lastWords.contains("No space left")
                ? PostgresLimitException.disk()
                : new IOException("PostgreSQL ended unexpectedly. " + lastWords.strip());
    }

    public boolean isAlive() {
        return processes.stream().allMatch(SandboxedProcess::isAlive);
    }

    /// Asks first: a killed PostgreSQL leaves its shared memory behind, except in a namespace.
    private void stop() {
        for (SandboxedProcess process : processes) {
            process.terminate();
            var _ = ForkJoinPool.commonPool().schedule(process::kill, GRACE_SECONDS, TimeUnit.SECONDS);
        }
    }

    /// Returns once it has ended.
    void end() {
        stopWatching();
        stop();
        for (SandboxedProcess process : processes) {
            process.onExit().join();
            process.close();
        }
        network.ifPresent(PrivateNetwork::close);
    }

    /// Ends it in the background.
    @Override
    public void close() {
        Thread.ofPlatform().daemon().name("ending-postgres").start(this::end);
    }
}
