package onsite.runner.python;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import onsite.exercise.Language;
import onsite.exercise.Limits;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.runner.language.Compilation;
import onsite.runner.language.Installation;
import onsite.runner.language.Jars;
import onsite.runner.language.LanguageHost;
import onsite.runner.language.Lazy;
import onsite.runner.language.PrestartedProcessPool;
import onsite.runner.language.Program;
import onsite.runner.language.SignatureWireFormat;
import onsite.runner.language.StdioLanguage;
import onsite.runner.language.Toolchain;
import onsite.runner.sandbox.CacheFile;
import onsite.runner.sandbox.ExecutableFinder;
import onsite.runner.sandbox.FileFingerprint;
import onsite.runner.sandbox.SandboxSpec;
import onsite.runner.sandbox.SandboxSpec.Mount;
import onsite.runner.sandbox.SandboxedProcess;
import onsite.runner.wire.Json;

/// Python: a prestarted interpreter reads the submission and runs it.
final class PythonSupport implements Installation {
    /// Memory for the interpreter itself and for the stack of a deep recursion through cached functions.
    private static final long OVERHEAD_BYTES = 320L << 20;

    private static final String RECORDER = "recorder.py";

    /// Entries of the standard library's folder that change without changing it.
    private static final Set<String> UNRELATED = Set.of("__pycache__", "site-packages");

    private final LanguageHost host;
    private final PythonInterpreter python;
    private final Lazy<Prepared> prepared = new Lazy<>(this::prepare);
    private final PrestartedProcessPool pool;

    /// @param mounts the host's files that the interpreter needs
    /// @param harness as bytecode, if it could be compiled
    private record Prepared(List<Mount> mounts, Path harness) {}

    PythonSupport(LanguageHost host, PythonInterpreter python) {
        this.host = host;
        this.python = python;
        this.pool = new PrestartedProcessPool("Python", host.warm(), this::startInterpreter);
    }

    private static Path installHarness(Path cache) throws IOException {
        String harness = Jars.resource("/onsite/runner/python/harness.py");
        String recorder = Jars.resource("/onsite/runner/python/" + RECORDER);
        Path folder = cache.resolve("python-" + Integer.toHexString((harness + recorder).hashCode()));
        CacheFile.write(folder.resolve(RECORDER), recorder.getBytes(StandardCharsets.UTF_8));
        return CacheFile.write(folder.resolve("harness.py"), harness.getBytes(StandardCharsets.UTF_8));
    }

    private Prepared prepare() throws IOException {
        Path harness = installHarness(host.toolchains().toAbsolutePath());
        Path interpreter = python.program();
        Path library = python.library();
        var binaries = new ArrayList<>(List.of(interpreter));
        Path extensions = library.resolve("lib-dynload");
        if (Files.isDirectory(extensions)) {
            try (Stream<Path> files = Files.list(extensions)) {
                files.filter(file -> file.toString().endsWith(".so")).sorted().forEach(binaries::add);
            }
        }
        var mounts = new ArrayList<Mount>();
        mounts.add(Mount.same(interpreter));
        mounts.add(Mount.same(library));
        Path customization = library.resolve("sitecustomize.py"); // on Debian, a link into /etc
        if (Files.exists(customization)) {
            mounts.add(Mount.same(customization));
        }
        mounts.addAll(host.libraries().mounts(binaries));
        Path compiled = compiledHarness(harness);
        mounts.add(Mount.same(compiled));
        mounts.add(Mount.same(harness.resolveSibling(RECORDER)));
        return new Prepared(List.copyOf(mounts), compiled);
    }

    /// Precompiles the harness, which would otherwise take a third of every interpreter's startup.
    private Path compiledHarness(Path harness) {
        String magic = python.magic();
        Path bytecode = harness.resolveSibling(python.version() + "-harness.pyc");
        try {
            if (Files.exists(bytecode) && !startsWith(bytecode, magic)) {
                Files.deleteIfExists(bytecode);
            }
            CacheFile.makeOnce(bytecode, () -> compileHarness(harness, bytecode));
            return startsWith(bytecode, magic) ? bytecode : harness;
        } catch (IOException _) {
            return harness;
        }
    }

    private void compileHarness(Path harness, Path bytecode) {
        var _ = ExecutableFinder.outputOf(List.of(
                python.program().toString(),
                "-I",
                "-S",
                "-c",
                "import sys,py_compile;py_compile.compile(*sys.argv[1:],'harness.py')",
                harness.toString(),
                bytecode.toString()));
    }

    private static boolean startsWith(Path file, String hex) {
        try (InputStream in = Files.newInputStream(file)) {
            return HexFormat.of().formatHex(in.readNBytes(hex.length() / 2)).equals(hex);
        } catch (IOException _) {
            return false;
        }
    }

    private SandboxedProcess startInterpreter(Limits limits) throws IOException {

        List<String> command = List.of(
                python.program().toString(),
                "-I",
                "-S",
                "-B",
                "-X",
                "utf8",
                prepared.get().harness().toString(),
                Long.toString(limits.memoryBytes()));
        return host.sandbox()
                .start(new SandboxSpec(
                        command,
                        mounts(),
                        Optional.empty(),
                        // Otherwise glibc reserves 64 MB of the limited address space for each thread.
                        Map.of("LC_ALL", "C.UTF-8", "MALLOC_ARENA_MAX", "1"),
                        limits.memoryBytes() + OVERHEAD_BYTES,
                        limits.processes(),
                        1 << 20,
                        1 << 20));
    }

    /// The host files that the interpreter needs.
    List<Mount> mounts() throws IOException {
        return prepared.get().mounts();
    }

    @Override
    public Language language() {
        return Language.PYTHON;
    }

    @Override
    public Toolchain toolchain() {
        return Toolchain.found(Language.PYTHON, python.version(), python.program());
    }

    @Override
    public String name() {
        return python.name();
    }

    @Override
    public String release() {
        return python.release();
    }

    @Override
    public List<Path> files() throws IOException {
        var files = new ArrayList<>(FileFingerprint.entriesOf(python.library()));
        files.removeIf(file -> UNRELATED.contains(String.valueOf(file.getFileName())));
        files.addAll(FileFingerprint.entriesOf(python.library().resolve("lib-dynload")));
        files.addAll(FileFingerprint.entriesOf(python.library().resolve("__pycache__")));
        files.removeIf(file -> file.toString().contains(".opt-")); // bytecode for python -O
        mounts().forEach(mount -> files.add(mount.source()));
        return files;
    }

    @Override
    public StdioLanguage stdio(boolean networked) {
        return new StdioPython(this, host.builds());
    }

    /// Compiles nothing. The interpreter reports syntax errors when it loads the submission.
    @Override
    public Compilation<Program> compile(Submission submission, Signature signature) {
        return new Compilation.Done<>(new Source(submission.files(), signature));
    }

    @Override
    public void warmUp() throws IOException, InterruptedException {
        pool.warmUp();
    }

    @Override
    public void close() {
        pool.close();
    }

    private final class Source implements Program {
        private final SortedMap<String, String> files;
        private final Signature signature;

        Source(SortedMap<String, String> files, Signature signature) {
            this.files = files;
            this.signature = signature;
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
        public Signature signature() {
            return signature;
        }

        @Override
        public String header(String nonce) {
            var lines = new StringBuilder(nonce).append('\n').append(SignatureWireFormat.of(signature));
            lines.append(files.size()).append('\n');
            files.forEach((name, text) ->
                    lines.append(name).append(' ').append(quoted(text)).append('\n'));
            return lines.toString();
        }

        private static String quoted(String text) {
            try {
                return Json.MAPPER.writeValueAsString(text);
            } catch (JsonProcessingException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
