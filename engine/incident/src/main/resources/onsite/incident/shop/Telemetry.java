package shop;

import com.sun.management.OperatingSystemMXBean;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.DoubleSupplier;

/// What a server says about itself, one JSON object in each line: log lines, spans that have ended,
/// and gauges once a second. The names are OpenTelemetry's where it has some.
public final class Telemetry {
    private static final PrintStream OUT =
            new PrintStream(
                    new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), 1 << 16),
                    false,
                    StandardCharsets.UTF_8);
    private static final ThreadLocal<Span> CURRENT = new ThreadLocal<>();
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSxxx");
    private static final double MEBIBYTE = 1 << 20;

    /// A piece of work, such as a request or a query. Close it in the thread that began it.
    public final class Span implements AutoCloseable {
        private final String name;
        private final String trace;
        private final String id = randomId();
        private final String parent;
        private final Span outer = CURRENT.get();
        private final Map<String, Object> attributes = new LinkedHashMap<>();
        private long began = System.nanoTime();

        private Span(String name, String trace, String parent) {
            this.name = name;
            this.trace = trace;
            this.parent = parent;
            CURRENT.set(this);
        }

        /// For work that began before a thread took it up.
        public Span since(long nanoTime) {
            began = nanoTime;
            return this;
        }

        public Span put(String key, Object value) {
            attributes.put(key, value);
            return this;
        }

        /// The header that makes the next service continue this trace.
        public String traceparent() {
            return "00-" + trace + "-" + id + "-01";
        }

        @Override
        public void close() {
            CURRENT.set(outer);
            long nanos = System.nanoTime() - began;
            var line = line(OffsetDateTime.now().minusNanos(nanos));
            line.put("span", name);
            line.put("ms", Math.round(nanos / 1e4) / 100.0);
            line.put("trace_id", trace);
            line.put("span_id", id);
            line.put("parent_id", parent);
            line.putAll(attributes);
            print(Json.of(line));
        }
    }

    private final Map<String, Object> resource = new LinkedHashMap<>();
    private final Map<String, DoubleSupplier> gauges = new ConcurrentHashMap<>();

    /// @param version the release that it runs; may be empty
    public Telemetry(String service, String instance, String version) {
        resource.put("service.name", service);
        resource.put("service.instance.id", instance);
        if (!version.isEmpty()) {
            resource.put("service.version", version);
        }
    }

    public static void print(String line) {
        OUT.writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    public static void flush() {
        OUT.flush();
    }

    public void gauge(String name, DoubleSupplier value) {
        gauges.put(name, value);
    }

    /// Adds the gauges of the JVM, and reports all gauges from now on.
    void watchProcess() {
        var runtime = Runtime.getRuntime();
        gauge("jvm.memory.used", () -> (runtime.totalMemory() - runtime.freeMemory()) / MEBIBYTE);
        gauge("jvm.memory.limit", () -> runtime.maxMemory() / MEBIBYTE);
        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        gauge("process.cpu.percent", percentOfTime(system::getProcessCpuTime));
        Thread.ofPlatform()
                .daemon()
                .name("telemetry")
                .start(() -> {
                    while (true) {
                        // In the middle of each second, so that no second gets two reports.
                        LockSupport.parkUntil(
                                (System.currentTimeMillis() + 550) / 1_000 * 1_000 + 500);
                        reportGauges();
                        flush();
                    }
                });
    }

    /// How fast a count of nanoseconds has grown since it was last read.
    public static DoubleSupplier percentOfTime(DoubleSupplier nanos) {
        double[] last = {nanos.getAsDouble(), System.nanoTime()};
        return () -> {
            double used = nanos.getAsDouble() - last[0];
            double passed = System.nanoTime() - last[1];
            last[0] += used;
            last[1] += passed;
            return 100 * used / Math.max(passed, 5e8);
        };
    }

    public void reportGauges() {
        var values = new TreeMap<String, Object>();
        gauges.forEach(
                (name, value) -> values.put(name, Math.round(value.getAsDouble() * 10) / 10.0));
        var line = line(OffsetDateTime.now());
        line.put("gauges", values);
        print(Json.of(line));
    }

    /// Begins a part of what this thread is doing.
    public Span begin(String name) {
        Span outer = CURRENT.get();
        return outer == null ? begin(name, null) : new Span(name, outer.trace, outer.id);
    }

    /// Begins to answer a request.
    ///
    /// @param traceparent what the caller sent, or null
    public Span begin(String name, String traceparent) {
        String[] parts = traceparent == null ? new String[0] : traceparent.split("-");
        return parts.length == 4
                ? new Span(name, parts[1], parts[2])
                : new Span(name, randomId() + randomId(), "");
    }

    /// Adds an attribute to what this thread is doing.
    public void note(String key, Object value) {
        CURRENT.get().put(key, value);
    }

    boolean isTracing() {
        return CURRENT.get() != null;
    }

    public void info(String message) {
        log("INFO", message, null);
    }

    public void warn(String message) {
        log("WARN", message, null);
    }

    public void error(String message) {
        log("ERROR", message, null);
    }

    public void error(String message, Throwable cause) {
        log("ERROR", message, cause);
    }

    private void log(String level, String message, Throwable cause) {
        var line = line(OffsetDateTime.now());
        line.put("level", level);
        line.put("message", message);
        if (cause != null) {
            line.put("exception.type", cause.getClass().getSimpleName());
            line.put("exception.message", String.valueOf(cause.getMessage()));
            line.put("code", code(cause));
        }
        if (isTracing()) {
            line.put("trace_id", CURRENT.get().trace);
        }
        print(Json.of(line));
    }

    /// The first line of the shop's own logic that the exception passed.
    private static String code(Throwable cause) {
        for (StackTraceElement frame : cause.getStackTrace()) {
            if (frame.getClassName().matches("shop\\.(?!Database|Dependency).*")) {
                return frame.getFileName() + ":" + frame.getLineNumber();
            }
        }
        return "";
    }

    private Map<String, Object> line(OffsetDateTime time) {
        var line = new LinkedHashMap<String, Object>();
        line.put("time", TIME.format(time));
        line.putAll(resource);
        return line;
    }

    public static String now() {
        return TIME.format(OffsetDateTime.now());
    }

    private static String randomId() {
        return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    }
}
