package onsite.runner.node;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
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
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.runner.language.Compilation;
import onsite.runner.language.InstallAdvice;
import onsite.runner.language.Installation;
import onsite.runner.language.Jars;
import onsite.runner.language.LanguageHost;
import onsite.runner.language.Lazy;
import onsite.runner.language.PrestartedProcessPool;
import onsite.runner.language.Program;
import onsite.runner.language.SignatureWireFormat;
import onsite.runner.language.Toolchain;
import onsite.runner.language.VersionQueries;
import onsite.runner.sandbox.CacheFile;
import onsite.runner.sandbox.ExecutableFinder;
import onsite.runner.sandbox.SandboxSpec;
import onsite.runner.sandbox.SandboxSpec.Mount;
import onsite.runner.sandbox.SandboxedProcess;

/// One Node, and the prestarted processes that JavaScript and TypeScript share. Thread-safe.
final class NodeSupport implements Installation {
    private static final int OLDEST_MAJOR = 26;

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
    private static final Map<String, String> LIBRARIES =
            Map.of("sucrase", "dist/(?!esm/).*\\.js", "ts-interface-checker", "dist/.*\\.js");

    private static final String FAST_QUEUES = "fastQueues";
    private static final String LIBRARIES_FILE = "libraries.json";

    private final LanguageHost host;
    private final Node node;
    private final Lazy<Path> harness = new Lazy<>(this::installHarness);
    private final PrestartedProcessPool pool;

    /// Whether the next process loads Sucrase while it waits. That takes a third of its start, and JavaScript rarely
    /// needs it, so this follows the latest submission.
    private volatile boolean expectsTypeScript = true;

    /// @param program the real one: `node` on the PATH may be a version manager's shim
    private record Node(String version, Path program) {
        int major() {
            return Integer.parseInt(version.split("\\.", 2)[0]);
        }

        boolean isRecent() {
            return major() >= OLDEST_MAJOR;
        }

        String name() {
            return "Node " + version + " at " + program;
        }
    }

    private NodeSupport(LanguageHost host, Node node) {
        this.host = host;
        this.node = node;
        this.pool = new PrestartedProcessPool("Node", host.warm(), this::start);
    }

    static String advice() {
        return InstallAdvice.NODE.install("Node.js " + OLDEST_MAJOR + " or newer");
    }

    /// In the order of the PATH.
    static Stream<Installation> search(LanguageHost host, VersionQueries queries) {
        return ExecutableFinder.all("node").stream()
                .flatMap(program -> queries
                        .ask(
                                program,
                                List.of(program.toString(), "-p", "process.versions.node + ' ' + process.execPath"))
                        .stream())
                .flatMap(String::lines)
                .filter(line -> line.matches("\\d{1,3}\\.\\S+ /.+"))
                .map(line -> line.split(" ", 2))
                .map(words -> new Node(words[0], Path.of(words[1])))
                .distinct()
                .filter(node -> queries.admit(node.isRecent(), node.name()))
                .map(node -> new NodeSupport(host, node));
    }

    @Override
    public Language language() {
        return Language.JAVASCRIPT;
    }

    @Override
    public Toolchain toolchain() {
        return Toolchain.found(language(), "Node " + node.version(), node.program());
    }

    @Override
    public String name() {
        return node.name();
    }

    @Override
    public String release() {
        return "Node " + node.major();
    }

    @Override
    public List<Path> files() throws IOException {
        return mounts().stream().map(Mount::source).toList();
    }

    @Override
    public Compilation<Program> compile(Submission submission, Signature signature) {
        return compile(submission, signature, true);
    }

    @Override
    public Compilation<Program> compileForRecording(Submission submission, Signature signature) {
        return compile(submission, signature, false);
    }

    /// @param mayRewrite whether `shift.cjs` may speed up its queues
    private Compilation<Program> compile(Submission submission, Signature signature, boolean mayRewrite) {
        Language language = submission.language();
        String file = submission.files().firstKey();
        if (submission.files().size() > 1) {
            return Compilation.Rejected.because(file, "put all your " + language.label() + " into one file");
        }
        String text = submission.files().firstEntry().getValue();
        expectsTypeScript = language == Language.TYPESCRIPT;
        String bare = JavaScriptSyntax.blank(text);
        var source = JsonNodeFactory.instance
                .objectNode()
                .put("file", file)
                .put("text", text)
                .put("bare", bare)
                .put(FAST_QUEUES, mayRewrite && bare.contains(".shift()"))
                .put("typed", language == Language.TYPESCRIPT);
        return new Compilation.Done<>(new Script(pool, signature, source));
    }

    @Override
    public void warmUp() throws IOException, InterruptedException {
        pool.warmUp();
    }

    @Override
    public void close() {
        pool.close();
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
        libraries.put("lodash/lodash.min.js", Lodash.source());
        var files = Jars.entriesBeside("onsite/runner/node/harness.cjs", path -> path.endsWith(".cjs"));
        files.put(LIBRARIES_FILE, libraries.toString().getBytes(StandardCharsets.UTF_8));
        int hash = Arrays.deepHashCode(files.values().toArray());
        Path folder = host.toolchains().toAbsolutePath().resolve("node-" + Integer.toHexString(hash));
        for (var file : files.entrySet()) {
            CacheFile.write(folder.resolve(Path.of(file.getKey()).getFileName()), file.getValue());
        }
        return folder;
    }

    private List<Mount> mounts() throws IOException {
        var mounts = new ArrayList<>(host.libraries().mounts(List.of(node.program())));
        Stream.concat(
                        Stream.of(node.program(), harness.get()),
                        SHARED_FOLDERS.stream().map(Path::of))
                .filter(Files::exists)
                .forEach(path -> mounts.add(Mount.same(path)));
        return mounts;
    }

    private SandboxedProcess start(Limits limits) throws IOException {
        Path folder = harness.get();
        var command = new ArrayList<>(List.of(node.program().toString()));
        command.addAll(FLAGS);
        command.add(folder.resolve("harness.cjs").toString());
        command.add(folder.resolve(LIBRARIES_FILE).toString());
        command.add(Long.toString(limits.memoryBytes() >> 20));
        command.add(expectsTypeScript ? "typescript" : "javascript");
        return host.sandbox()
                .start(new SandboxSpec(
                        command,
                        mounts(),
                        Optional.empty(),
                        // Node doesn't start if it may not read OpenSSL's configuration.
                        Map.of("OPENSSL_CONF", "/dev/null", "LC_ALL", "C.UTF-8", "TZ", "UTC"),
                        limits.memoryBytes() + OVERHEAD_BYTES,
                        limits.processes(),
                        1 << 20,
                        1 << 20));
    }

    /// @param source the `Source` of `loader.cjs`
    private record Script(PrestartedProcessPool pool, Signature signature, ObjectNode source) implements Program {
        @Override
        public Optional<Compilation<Program>> asWritten() {
            if (!source.path(FAST_QUEUES).asBoolean()) {
                return Optional.empty();
            }
            return Optional.of(new Compilation.Done<>(
                    new Script(pool, signature, source.deepCopy().put(FAST_QUEUES, false))));
        }

        @Override
        public SandboxedProcess start(Limits limits) throws IOException, InterruptedException {
            return pool.take(limits);
        }

        @Override
        public SandboxedProcess startCold(Limits limits) throws IOException {
            return pool.startCold(limits);
        }

        @Override
        public String header(String nonce) {
            return nonce + "\n" + SignatureWireFormat.of(signature) + source + "\n";
        }
    }
}
