package onsite.runner.go;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.exercise.Language;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.exercise.text.HumanFormat;
import onsite.runner.language.Compilation;
import onsite.runner.language.Installation;
import onsite.runner.language.LanguageHost;
import onsite.runner.language.Lazy;
import onsite.runner.language.NativeProgram;
import onsite.runner.language.Program;
import onsite.runner.language.SandboxedCompiler;
import onsite.runner.language.Toolchain;
import onsite.runner.sandbox.FileFingerprint;

/// Go: compiled and linked in the sandbox against packages that were compiled beforehand, then run
/// as a static program.
final class GoSupport implements Installation {
    private static final long RUNTIME_BYTES = 64L << 20;

    private final LanguageHost host;
    private final GoReleases releases;
    private final GoRelease release;
    private final GoToolchain go;
    private final Lazy<GoRecorder> recorder = new Lazy<>(() -> new GoRecorder(stdio(false)));

    /// @param releases with a chosen one
    GoSupport(LanguageHost host, GoReleases releases) {
        this.host = host;
        this.releases = releases;
        this.release = releases.chosen().orElseThrow();
        this.go = new GoToolchain(release, host.toolchains());
    }

    @Override
    public String name() {
        return "Go " + release;
    }

    @Override
    public String release() {
        return "Go " + release.major() + "." + release.minor();
    }

    @Override
    public List<Path> files() {
        var files = new ArrayList<>(
                List.of(release.root().resolve("bin/go"), go.folder().resolve("harness.a")));
        for (Path platform : FileFingerprint.entriesOf(release.root().resolve("pkg/tool"))) {
            files.addAll(FileFingerprint.entriesOf(platform));
        }
        return files;
    }

    @Override
    public Optional<String> hiddenDamage() throws InterruptedException {
        try {
            go.checkSources();
            return Optional.empty();
        } catch (IOException e) {
            String cause = HumanFormat.truncate(HumanFormat.oneLine(String.valueOf(e.getMessage())), 400);
            return Optional.of(name()
                    + " can't compile its standard library, so only the packages that Onsite compiled earlier work."
                    + " Reinstall it. " + cause);
        }
    }

    @Override
    public StdioGo stdio(boolean networked) {
        return new StdioGo(go, host.compiler(), networked);
    }

    @Override
    public Language language() {
        return Language.GO;
    }

    @Override
    public Toolchain toolchain() {
        return releases.toolchain();
    }

    @Override
    public void warmUp() throws IOException, InterruptedException {
        go.prepare();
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
        go.prepare();
        for (String name : submission.files().keySet()) {
            if (name.startsWith("_cgo_") || name.startsWith("onsite_")) {
                return Compilation.Rejected.because(
                        name, "names that begin with _cgo_ or onsite_ are taken: rename the file");
            }
        }
        var files = new TreeMap<>(submission.files());
        GoPackageIndex standard = go.index();
        files.replaceAll((_, source) -> GoMainPackageRewriter.withValidName(source));
        files.replaceAll((_, source) -> GoNodeImports.withoutOwnPackages(source, standard));
        var declared = new GoDeclarationParser(String.join("\n", files.values()));
        String packageName = declared.packageName().orElse("solution");
        files.replaceAll((name, source) -> name.endsWith(".go")
                ? GoMainPackageRewriter.of(GoImportFixer.completed(source, declared, standard), packageName)
                : source);
        if (records) {
            recorder.get().instrument(files);
        }
        files.putAll(GoGlueCodeGenerator.files(signature, declared));
        SandboxedCompiler.Outcome outcome = host.compiler().compile(go.call(files, false));
        return outcome.folder().isPresent()
                ? new Compilation.Done<>(new NativeProgram(
                        host.sandbox(),
                        outcome.folder().get(),
                        signature,
                        List.of(),
                        RUNTIME_BYTES,
                        limits -> Map.of("GOMEMLIMIT", limits.memoryBytes() + "B", "GOTRACEBACK", "single")))
                : new Compilation.Rejected<>(
                        GoCompilerMessages.of(outcome, () -> GoSignatureMismatches.of(signature, declared)));
    }

    @Override
    public void close() {
        recorder.found().ifPresent(GoRecorder::close);
        go.close();
    }
}
