package onsite.incident.live;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import onsite.catalog.file.Sha256Builder;
import onsite.exercise.JudgingListener;
import onsite.incident.drill.ReleaseSources;
import onsite.runner.ProgramRunner;
import onsite.runner.java.JavacProcessPool;
import onsite.runner.language.Jars;
import onsite.runner.sandbox.BuildFolder;
import onsite.runner.sandbox.CacheFile;

/// Compiles the shop's releases and the supervisor in the sandbox, and caches their jars by a hash of the source.
/// Thread-safe.
final class ShopCompiler {
    private static final List<String> STAGE = List.of(
            "Supervisor", "Servers", "Balancer", "Customers", "Companies", "Certificates", "Administrator", "Ports");

    /// A stub of the one library class that the shop extends, because the compiler sees no libraries. It's left out
    /// of the jar.
    private static final String SQLITE = """
            package org.sqlite;

            public abstract class ProgressHandler {
                public static void setHandler(java.sql.Connection connection, int steps, ProgressHandler handler)
                        throws java.sql.SQLException {}

                protected abstract int progress() throws java.sql.SQLException;
            }
            """;

    private final ProgramRunner runner;
    private boolean hasTrained;

    ShopCompiler(ProgramRunner runner) {
        this.runner = runner;
    }

    Path supervisor() throws IOException, InterruptedException {
        var sources = new TreeMap<String, String>();
        STAGE.forEach(name -> sources.put(name + ".java", ReleaseSources.resource("stage/" + name + ".java")));
        Stream.of("Telemetry", "Json", "Form", "DatabaseQuota")
                .forEach(name -> sources.put(name + ".java", ReleaseSources.resource("shop/" + name + ".java")));
        return jar("The supervisor", sources);
    }

    /// Returns the jar of the AOT training program, which uses the JDK and the JDBC driver as the shop does.
    Path training() throws IOException, InterruptedException {
        return jar(
                "The training", new TreeMap<>(Map.of("Training.java", ReleaseSources.resource("stage/Training.java"))));
    }

    /// Returns an ahead-of-time class cache, which halves a server's startup time. The training run is our own code
    /// and no drill can affect it, so it runs outside the sandbox, whose file size limit is too small.
    ///
    /// @param java the command and options of all JVMs that will use it
    /// @param classPath a prefix of their class paths
    /// @return empty if it can't be built; then everything works, more slowly
    synchronized Optional<Path> classCache(List<String> java, String classPath)
            throws IOException, InterruptedException {
        String key = String.join(" ", java) + classPath + Runtime.version() + Files.getLastModifiedTime(driver());
        Path cache = folder().resolve(digest(new TreeMap<>(Map.of(key, ""))) + ".aot");
        if (!hasTrained) {
            hasTrained = true;
            CacheFile.makeOnce(cache, () -> train(java, classPath, cache));
        }
        return Optional.of(cache).filter(Files::exists);
    }

    private void train(List<String> java, String classPath, Path cache) throws IOException, InterruptedException {
        Path scratch = Files.createTempDirectory(folder(), "training");
        Path unfinished = scratch.resolve("classes.aot");
        var command = new ArrayList<>(java);
        command.addAll(List.of(
                "-Xrs", "-XX:AOTCacheOutput=" + unfinished, "-cp", classPath, "stage.Training", scratch.toString()));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            if (process.waitFor(2, TimeUnit.MINUTES)
                    && process.exitValue() == 0
                    && unfinished.toFile().setReadable(true, false)) {
                Files.move(unfinished, cache);
            }
        } finally {
            process.destroyForcibly();
            BuildFolder.discard(scratch);
        }
    }

    private Path folder() {
        return runner.toolchains().toAbsolutePath().resolve("shops");
    }

    /// @param name for error messages
    /// @throws ShopException if it doesn't compile
    Path jar(String name, SortedMap<String, String> sources) throws IOException, InterruptedException {
        Path jar = folder().resolve(digest(sources) + ".jar");
        CacheFile.makeOnce(jar, () -> {
            var classes = new TreeMap<>(compiled(name, sources));
            classes.keySet().removeIf(type -> type.startsWith("org.sqlite."));
            CacheFile.write(jar, Jars.packClasses(classes));
        });
        return jar;
    }

    private Map<String, byte[]> compiled(String name, SortedMap<String, String> sources)
            throws IOException, InterruptedException {
        var all = new TreeMap<>(sources);
        all.put("ProgressHandler.java", SQLITE);
        try (var _ = runner.acquire(JudgingListener.NONE)) {
            return switch (runner.compiler().compile(JavacProcessPool.Mode.PLAIN, all)) {
                case JavacProcessPool.Compiled(Map<String, byte[]> classes) -> classes;
                case JavacProcessPool.Rejected(var messages) -> {
                    var first = messages.stream()
                            .filter(each -> each.error())
                            .findFirst()
                            .orElseThrow();
                    throw new ShopException(
                            first.file().isEmpty() ? ShopException.Reason.BUSY : ShopException.Reason.BROKEN,
                            "%s doesn't compile: %s:%d: %s"
                                    .formatted(
                                            name,
                                            first.file(),
                                            first.line(),
                                            first.message().replaceAll("\\s+", " ")));
                }
            };
        }
    }

    private static String digest(SortedMap<String, String> sources) {
        byte[] text = (Runtime.version().feature() + sources.toString()).getBytes(StandardCharsets.UTF_8);
        return HexFormat.of().formatHex(Sha256Builder.newDigest().digest(text), 0, 16);
    }

    /// Returns the SQLite JDBC driver's jar, from Onsite's own class path.
    static Path driver() throws IOException {
        URL type = ShopCompiler.class.getResource("/org/sqlite/JDBC.class");
        if (type != null && type.openConnection() instanceof JarURLConnection jar) {
            return Path.of(URI.create(jar.getJarFileURL().toString()));
        }
        throw new IOException("the jar of sqlite-jdbc isn't on the class path");
    }
}
