package onsite.workshop.node;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.exercise.Language;
import onsite.exercise.Limits;
import onsite.workshop.language.InstallAdvice;
import onsite.workshop.language.Jars;
import onsite.workshop.language.LanguageHost;
import onsite.workshop.language.Lazy;
import onsite.workshop.language.PrestartedProcessPool;
import onsite.workshop.language.Toolchain;
import onsite.workshop.sandbox.CacheFile;
import onsite.workshop.sandbox.ExecutableFinder;
import onsite.workshop.sandbox.SandboxSpec;
import onsite.workshop.sandbox.SandboxSpec.Mount;
import onsite.workshop.sandbox.SandboxedProcess;

/// The machine's Node, and the prestarted processes that JavaScript and TypeScript share. Thread-safe.
final class NodeRuntime {
    private static final int OLDEST_MAJOR = 18;

    /// Memory for Node itself, its young generation, and the stack of a deep recursion.
    private static final long OVERHEAD_BYTES = 320L << 20;

    /// Collecting garbage on several threads takes more CPU time, and so do many small collections.
    private static final List<String> FLAGS = List.of(
            "--single-threaded-gc",
            "--v8-pool-size=1",
            "--min-semi-space-size=16",
            "--max-semi-space-size=16",
            "--expose-gc");

    /// Linux distributions keep parts of Node's own library in these folders.
    private static final List<String> SHARED_FOLDERS =
            List.of("/usr/share/nodejs", "/usr/lib/node_modules/cjs-module-lexer", "/usr/lib/node_modules/undici");

    /// Each library's files to use, as a regular expression.
    private static final Map<String, String> LIBRARIES = Map.of(
            "sucrase", "dist/(?!esm/).*\\.js", "ts-interface-checker", "dist/.*\\.js", "lodash", "lodash\\.min\\.js");

    private static final String LIBRARIES_FILE = "libraries.json";

    private final LanguageHost host;
    private final Lazy<Optional<Installation>> installation = new Lazy<>(NodeRuntime::find);
    private final Lazy<Path> harness = new Lazy<>(this::installHarness);
    private final PrestartedProcessPool pool;

    /// @param program the real one: `node` on the PATH may be a version manager's shim
    private record Installation(String version, Path program) {}

    NodeRuntime(LanguageHost host) {
        this.host = host;
        this.pool = new PrestartedProcessPool("Node", host.warm(), this::start);
    }

    PrestartedProcessPool pool() {
        return pool;
    }

    Toolchain toolchain(Language language) {
        try {
            return installation
                    .get()
                    .map(node -> Toolchain.found(language, "Node " + node.version(), node.program()))
                    .orElseGet(() -> Toolchain.missing(
                            language, InstallAdvice.NODE.install("Node.js " + OLDEST_MAJOR + " or newer")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<Installation> find() {
        return ExecutableFinder.all("node").stream()
                .flatMap(
                        program -> ExecutableFinder.outputOf(
                                List.of(program.toString(), "-p", "process.versions.node + ' ' + process.execPath"))
                                .stream())
                .flatMap(String::lines)
                .filter(line -> line.matches("\\d{1,3}\\.\\S+ /.+"))
                .map(line -> line.split(" ", 2))
                .filter(words -> Integer.parseInt(words[0].split("\\.", 2)[0]) >= OLDEST_MAJOR)
                .map(words -> new Installation(words[0], Path.of(words[1])))
                .findFirst();
    }

    /// Writes the harness and the libraries into a folder that is named after their content.
    private Path installHarness() throws IOException {
        var libraries = JsonNodeFactory.instance.objectNode();
        for (var library : new TreeMap<>(LIBRARIES).entrySet()) {
            String name = library.getKey();
            String root = "META-INF/resources/_static/" + name + "/[^/]+/";
            Jars.entriesBeside(
                            "META-INF/maven/org.mvnpm/" + name + "/pom.properties",
                            path -> path.matches(root + library.getValue()))
                    .forEach((path, bytes) -> libraries.put(
                            path.replaceFirst(root, name + "/"), new String(bytes, StandardCharsets.UTF_8)));
        }
        var files = Jars.entriesBeside("onsite/workshop/node/harness.cjs", path -> path.endsWith(".cjs"));
        files.put(LIBRARIES_FILE, libraries.toString().getBytes(StandardCharsets.UTF_8));
        int hash = Arrays.deepHashCode(files.values().toArray());
        Path folder = host.toolchains().toAbsolutePath().resolve("node-" + Integer.toHexString(hash));
        for (var file : files.entrySet()) {
            CacheFile.write(folder.resolve(Path.of(file.getKey()).getFileName()), file.getValue());
        }
        return folder;
    }

    private SandboxedProcess start(Limits limits) throws IOException {
        Path node = installation
                .get()
                .orElseThrow(
                        () -> new IOException(toolchain(Language.JAVASCRIPT).advice()))
                .program();
        Path folder = harness.get();
        var mounts = new ArrayList<>(host.libraries().mounts(List.of(node)));
        Stream.concat(Stream.of(node, folder), SHARED_FOLDERS.stream().map(Path::of))
                .filter(Files::exists)
                .forEach(path -> mounts.add(Mount.same(path)));
        var command = new ArrayList<>(List.of(node.toString()));
        command.addAll(FLAGS);
        command.add(folder.resolve("harness.cjs").toString());
        command.add(folder.resolve(LIBRARIES_FILE).toString());
        command.add(Long.toString(limits.memoryBytes() >> 20));
        return host.sandbox()
                .start(new SandboxSpec(
                        command,
                        mounts,
                        Optional.empty(),
                        // Node doesn't start if it may not read OpenSSL's configuration.
                        Map.of("OPENSSL_CONF", "/dev/null", "LC_ALL", "C.UTF-8", "TZ", "UTC"),
                        limits.memoryBytes() + OVERHEAD_BYTES,
                        limits.processes(),
                        1 << 20,
                        1 << 20));
    }
}
