package onsite.workshop.language;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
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
import java.util.SortedMap;
import java.util.stream.Stream;
import onsite.exercise.Language;
import onsite.exercise.Limits;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.workshop.sandbox.CacheFile;
import onsite.workshop.sandbox.ExecutableFinder;
import onsite.workshop.sandbox.Sandbox;
import onsite.workshop.sandbox.SandboxSpec;
import onsite.workshop.sandbox.SandboxSpec.Mount;
import onsite.workshop.sandbox.SandboxedProcess;
import onsite.workshop.sandbox.SharedLibraries;

/// Python: a prestarted interpreter reads the submission and runs it.
public final class PythonSupport implements LanguageSupport {
    /// Memory for the interpreter itself and for the stack of a deep recursion. In Python 3.10,
    /// each call takes half a kilobyte of stack; in newer versions, only calls of cached functions
    /// do.
    private static final long OVERHEAD_BYTES = 320L << 20;

    private static final String RECORDER = "recorder.py";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Lazy<Installation> installation;
    private final PrestartedProcessPool pool;
    private final Sandbox sandbox;
    private final Path harness;

    /// @param mounts the host's files that the interpreter needs
    /// @param harness as bytecode, if it could be compiled
    private record Installation(Toolchain toolchain, List<Mount> mounts, Path harness) {}

    /// @param warm how many interpreters wait for submissions; 0 starts each one on demand
    public PythonSupport(Sandbox sandbox, SharedLibraries libraries, Path cache, int warm) throws IOException {
        this.sandbox = sandbox;
        this.harness = installHarness(cache.toAbsolutePath());
        this.installation = new Lazy<>(() -> find(libraries));
        this.pool = new PrestartedProcessPool("Python", warm, this::startInterpreter);
    }

    private static Path installHarness(Path cache) throws IOException {
        String harness = Jars.resource("harness.py");
        String recorder = Jars.resource(RECORDER);
        Path folder = cache.resolve("python-" + Integer.toHexString((harness + recorder).hashCode()));
        CacheFile.write(folder.resolve(RECORDER), recorder.getBytes(StandardCharsets.UTF_8));
        return CacheFile.write(folder.resolve("harness.py"), harness.getBytes(StandardCharsets.UTF_8));
    }

    private Installation find(SharedLibraries libraries) throws IOException {
        List<PythonInterpreter> found = PythonInterpreter.search(PythonInterpreter.candidates(ExecutableFinder::all));
        if (found.isEmpty() || !found.getLast().isRecent()) {
            return new Installation(
                    Toolchain.missing(Language.PYTHON, PythonInterpreter.advice(found)), List.of(), harness);
        }
        PythonInterpreter python = found.getLast();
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
        if (Files.isSymbolicLink(customization) && Files.exists(customization)) {
            mounts.add(Mount.same(customization.toRealPath()));
        }
        mounts.addAll(libraries.mounts(binaries));
        Path compiled = compiledHarness(interpreter, python.version(), python.magic());
        mounts.add(Mount.same(compiled));
        mounts.add(Mount.same(harness.resolveSibling(RECORDER)));
        return new Installation(
                Toolchain.found(Language.PYTHON, python.version(), interpreter), List.copyOf(mounts), compiled);
    }

    /// Precompiles the harness, which would otherwise take a third of every interpreter's startup.
    private Path compiledHarness(Path interpreter, String version, String magic) {
        Path bytecode = harness.resolveSibling(version + "-harness.pyc");
        try {
            if (Files.exists(bytecode) && !startsWith(bytecode, magic)) {
                Files.deleteIfExists(bytecode);
            }
            CacheFile.makeOnce(bytecode, () -> compileHarness(interpreter, bytecode));
            return startsWith(bytecode, magic) ? bytecode : harness;
        } catch (IOException _) {
            return harness;
        }
    }

    private void compileHarness(Path interpreter, Path bytecode) {
        var _ = ExecutableFinder.outputOf(List.of(
                interpreter.toString(),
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
        Path interpreter =
                toolchain().home().orElseThrow(() -> new IOException(toolchain().advice()));
        List<String> command = List.of(
                interpreter.toString(),
                "-I",
                "-S",
                "-B",
                "-X",
                "utf8",
                installation.get().harness().toString(),
                Long.toString(limits.memoryBytes()));
        return sandbox.start(new SandboxSpec(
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
        return installation.get().mounts();
    }

    @Override
    public Language language() {
        return Language.PYTHON;
    }

    @Override
    public Toolchain toolchain() {
        return installation.getUnchecked().toolchain();
    }

    /// Compiles nothing. The interpreter reports syntax errors when it loads the submission.
    @Override
    public Compilation<Program> compile(Submission submission, Signature signature) {
        return new Compilation.Done<>(new Source(submission.files(), signature));
    }

    @Override
    public void warmUp() throws IOException, InterruptedException {
        if (toolchain().isPresent()) {
            pool.warmUp();
        }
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
                return JSON.writeValueAsString(text);
            } catch (JsonProcessingException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
