package stage;

import java.io.File;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import shop.Form;
import shop.Telemetry;

/// The processes of the shop, and which of them get requests.
final class Servers {
    private static final int START_SECONDS = 50;

    private static final class Running {
        final Process process;
        final CompletableFuture<Integer> port = new CompletableFuture<>();
        volatile CompletableFuture<String> diagnosis = new CompletableFuture<>();
        volatile boolean stopping;

        Running(Process process) {
            this.process = process;
        }

        void tell(String line) {
            try {
                synchronized (process) {
                    process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
                    process.getOutputStream().flush();
                }
            } catch (IOException e) {
                // it has ended, and its reader reports that
            }
        }
    }

    private final Path data;
    private final String classPath;
    private final List<String> java;
    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final SortedMap<String, String> serving = new TreeMap<>();
    private final Map<String, String> shared = new HashMap<>();

    Servers(Path data, String classPath, List<String> java) {
        this.data = data;
        this.classPath = classPath;
        this.java = java;
    }

    /// Doesn't wait for it.
    synchronized void launch(
            String name, String release, String jar, String megabytes, String settings)
            throws IOException {
        var command = new ArrayList<>(java);
        // The driver has unpacked its library for us, so no server has to do that again.
        try (var libraries = Files.newDirectoryStream(data, "sqlite-*.{so,dylib,jnilib}")) {
            for (Path library : libraries) {
                command.addAll(
                        List.of(
                                "-Dorg.sqlite.lib.path=" + data,
                                "-Dorg.sqlite.lib.name=" + library.getFileName()));
            }
        }
        command.addAll(
                List.of(
                        "-Xms" + megabytes + "m",
                        "-Xmx" + megabytes + "m",
                        "-Xmn6m",
                        "-cp",
                        classPath + File.pathSeparator + jar,
                        "shop.Shop",
                        name,
                        release,
                        data.toString(),
                        "%s&name=%s&port=%d&%s"
                                .formatted(settings, name, Ports.next(), Form.encode(shared))));
        var server = new Running(new ProcessBuilder(command).redirectErrorStream(true).start());
        running.put(name, server);
        var log = new Telemetry(name.substring(0, name.indexOf('-')), name, release);
        Supervisor.THREADS.execute(() -> read(name, server, log));
    }

    private void read(String name, Running server, Telemetry log) {
        String last = "";
        try (var output = server.process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.startsWith("{")) {
                    Telemetry.print(line);
                } else if (line.startsWith("ready ")) {
                    server.port.complete(Integer.valueOf(line.substring("ready ".length())));
                } else if (line.startsWith("diagnosis ")) {
                    server.diagnosis.complete(
                            URLDecoder.decode(
                                    line.substring("diagnosis ".length()), StandardCharsets.UTF_8));
                } else if (!line.startsWith("\t") && !line.isBlank()) {
                    last = line;
                    log.error(line);
                }
                if (!output.ready()) {
                    Telemetry.flush();
                }
            }
        } catch (IOException e) {
            last = e.getMessage();
        }
        boolean wasReady =
                !server.port.completeExceptionally(
                        new Supervisor.Refusal("Server " + name + " didn't start: " + last));
        if (wasReady && !server.stopping) {
            route(name, false);
            log.error("The process ended, and starts again in 10 seconds");
            Supervisor.tell(Map.of("crashed", name));
        }
    }

    void await(String name) throws InterruptedException {
        try {
            running.get(name).port.get(START_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new Supervisor.Refusal(e.getCause().getMessage());
        } catch (TimeoutException e) {
            throw new Supervisor.Refusal(
                    "Server " + name + " didn't start within " + START_SECONDS + " seconds.");
        }
    }

    synchronized void route(String name, boolean on) {
        Running server = running.get(name);
        if (on && server.process.isAlive()) {
            serving.put(name, "http://127.0.0.1:" + server.port.join());
        } else {
            serving.remove(name);
        }
        server.tell("configure serving=" + on);
        if (name.startsWith("payments-")) {
            share("payments", String.join(",", serving("payments").values()));
        }
    }

    /// The address of each server that gets requests.
    synchronized SortedMap<String, String> serving(String service) {
        return new TreeMap<>(serving.subMap(service + "-", service + "."));
    }

    /// Tells all servers, now and later, something such as an address.
    synchronized void share(String key, String value) {
        shared.put(key, value);
        running.keySet().forEach(name -> configure(name, Form.encode(Map.of(key, value))));
    }

    void configure(String name, String settings) {
        running.get(name).tell("configure " + settings);
    }

    String diagnose(String name, String command) throws InterruptedException {
        Running server = running.get(name);
        if (!server.process.isAlive()) {
            throw new Supervisor.Refusal("Server " + name + " is down.");
        }
        synchronized (server) {
            server.diagnosis = new CompletableFuture<>();
            server.tell("diagnose " + command);
            try {
                CompletableFuture.anyOf(server.diagnosis, server.process.onExit())
                        .get(20, TimeUnit.SECONDS);
                return server.diagnosis.get(0, TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                throw new Supervisor.Refusal("Server " + name + " didn't answer.");
            }
        }
    }

    /// Lets it finish what it has begun, but not for long.
    void stop(String name) throws IOException, InterruptedException {
        Running server = running.get(name);
        if (server != null && server.process.isAlive()) {
            server.stopping = true;
            route(name, false);
            Thread.sleep(300); // requests that are on their way still arrive
            try {
                server.process.getOutputStream().close();
                server.process.waitFor(3, TimeUnit.SECONDS);
            } catch (IOException e) {
                // it has just ended by itself
            }
            kill(name);
        }
    }

    void killAll() {
        running.values().forEach(server -> server.process.toHandle().destroyForcibly());
    }

    void kill(String name) throws InterruptedException {
        Running server = running.get(name);
        server.stopping = true;
        server.process.toHandle().destroyForcibly();
        server.process.waitFor();
        route(name, false);
    }
}
