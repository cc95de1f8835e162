package onsite.workshop.language;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.exercise.Language;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.workshop.sandbox.BuildFolder;
import onsite.workshop.sandbox.Sandbox;
import onsite.workshop.sandbox.SharedLibraries;

/// Go: compiled and linked in the sandbox against packages that were compiled beforehand, then run
/// as a static program.
public final class GoSupport implements LanguageSupport {
    private static final long RUNTIME_BYTES = 64L << 20;

    private final Lazy<Installation> installation;
    private final Sandbox sandbox;
    private final SandboxedCompiler compiler;
    private final GoRecorder recorder;

    private record Installation(GoReleases releases, Optional<GoToolchain> go) {}

    /// @param toolchains the folder for the compiled standard library
    /// @param named the GOROOT or `go` binary to use instead of the newest
    public GoSupport(Sandbox sandbox, SharedLibraries libraries, Path toolchains, Path cache, Optional<Path> named)
            throws IOException {
        this.sandbox = sandbox;
        this.installation = new Lazy<>(() -> find(named, toolchains));
        this.compiler = new SandboxedCompiler(sandbox, libraries, BuildFolder.open(cache));
        this.recorder = new GoRecorder(new StdioGo(this, compiler, false));
    }

    private static Installation find(Optional<Path> named, Path toolchains) {
        GoReleases releases = GoReleases.find(named);
        return new Installation(releases, releases.chosen().map(release -> new GoToolchain(release, toolchains)));
    }

    Optional<GoToolchain> go() {
        return installation.getUnchecked().go();
    }

    @Override
    public Language language() {
        return Language.GO;
    }

    @Override
    public Toolchain toolchain() {
        return installation.getUnchecked().releases().toolchain();
    }

    @Override
    public void warmUp() throws IOException, InterruptedException {
        Optional<GoToolchain> go = go();
        if (go.isPresent()) {
            go.get().prepare();
        }
    }

    @Override
    public Compilation<Program> compile(Submission submission, Signature signature)
            throws IOException, InterruptedException {
        return compile(submission, signature, false);
    }

    @Override
    public Compilation<Program> compileForRecording(Submission submission, Signature signature)
            throws IOException, InterruptedException {
        return compile(submission, signature, true);
    }

    private Compilation<Program> compile(Submission submission, Signature signature, boolean records)
            throws IOException, InterruptedException {
        GoToolchain found = go().orElseThrow(() -> new IOException(toolchain().advice()));
        found.prepare();
        for (String name : submission.files().keySet()) {
            if (name.startsWith("_cgo_") || name.startsWith("onsite_")) {
                return Compilation.Rejected.because(
                        name, "names that begin with _cgo_ or onsite_ are taken: rename the file");
            }
        }
        var declared =
                new GoDeclarationParser(String.join("\n", submission.files().values()));
        String packageName = declared.packageName().orElse("solution");
        var files = new TreeMap<>(submission.files());
        files.replaceAll((name, source) -> name.endsWith(".go")
                ? GoMainPackageRewriter.of(GoImportFixer.completed(source, declared), packageName)
                : source);
        if (records) {
            recorder.instrument(files);
        }
        files.putAll(GoGlueCodeGenerator.files(signature, declared));
        SandboxedCompiler.Outcome outcome = compiler.compile(found.call(files, false));
        return outcome.folder().isPresent()
                ? new Compilation.Done<>(new NativeProgram(
                        sandbox,
                        outcome.folder().get(),
                        signature,
                        List.of(),
                        RUNTIME_BYTES,
                        limits -> Map.of("GOMEMLIMIT", limits.memoryBytes() + "B", "GOTRACEBACK", "single"),
                        Optional.empty()))
                : new Compilation.Rejected<>(
                        GoCompilerMessages.of(outcome, () -> GoSignatureMismatches.of(signature, declared)));
    }

    @Override
    public void close() {
        recorder.close();
        installation // every program is deleted by its own close
                .found()
                .flatMap(Installation::go)
                .ifPresent(GoToolchain::close);
    }
}
