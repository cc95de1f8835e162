package onsite.runner.cpp;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Language;
import onsite.exercise.Limits;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.runner.language.Compilation;
import onsite.runner.language.Installation;
import onsite.runner.language.LanguageHost;
import onsite.runner.language.NativeProgram;
import onsite.runner.language.Program;
import onsite.runner.language.SandboxedCompiler;
import onsite.runner.language.SetupProcess;
import onsite.runner.language.Toolchain;
import onsite.runner.sandbox.ProcessDeadline;
import onsite.runner.sandbox.SandboxSpec.Mount;
import onsite.runner.sandbox.SandboxedProcess;
import org.jspecify.annotations.Nullable;

/// Compiles and starts C++ submissions in the sandbox, with one compiler and one linker.
final class CppSupport implements Installation {
    private static final long RUNTIME_BYTES = 32L << 20;
    private static final long COMPILER_BYTES = 1L << 30;
    private static final int COMPILER_SECONDS_MAX = 30;
    private static final int RETRIES_MAX = 5;
    private static final int SANITIZER_START_SECONDS_MAX = 5;

    /// The prelude stands in for the standard library's module.
    private static final Pattern STANDARD_IMPORT =
            Pattern.compile("(?m)^[ \\t]*import[ \\t]+std(?:\\.compat)?[ \\t]*;");

    private final LanguageHost host;
    private final CppCompiler compiler;
    private final String linker;
    private final SetupProcess setup = new SetupProcess(Language.CPP);
    private final CppBuild verdictBuild;
    private @Nullable CppBuild checkedBuild;
    private volatile @Nullable CppHeaders headers;

    /// A compilation, with the headers that it needed besides the prelude.
    private record Attempt(Submission code, Set<String> headers, SandboxedCompiler.Outcome outcome) {
        boolean succeeded() {
            return outcome.folder().isPresent();
        }
    }

    /// @param linker see [CppCompiler#linkers]
    CppSupport(LanguageHost host, CppCompiler compiler, String linker) {
        this.host = host;
        this.compiler = compiler;
        this.linker = linker;
        this.verdictBuild = build(CppBuild.Mode.VERDICT);
    }

    private CppBuild build(CppBuild.Mode mode) {
        return new CppBuild(compiler, linker, mode, host.toolchains().toAbsolutePath());
    }

    @Override
    public Language language() {
        return Language.CPP;
    }

    @Override
    public Toolchain toolchain() {
        return Toolchain.found(Language.CPP, compiler.label(), compiler.program());
    }

    @Override
    public String name() {
        return compiler.label() + " at " + compiler.invocation().getFirst() + " with " + linkerProgram();
    }

    private String linkerProgram() {
        return linker.isEmpty() ? "ld" : "ld." + linker;
    }

    @Override
    public String release() {
        return compiler.release();
    }

    @Override
    public List<Path> files() throws IOException {
        var files = new ArrayList<>(verdictBuild.inputs());
        files.addAll(verdictBuild.linkerInputs());
        compiler.tool("as").ifPresent(files::add);
        compiler.tool(linkerProgram()).ifPresent(files::add);
        files.add(verdictBuild.empty());
        if (Files.exists(verdictBuild.empty())) {
            libraries(verdictBuild).forEach(library -> files.add(library.source()));
        }
        return files;
    }

    private List<Mount> libraries(CppBuild build) {
        return host.libraries().mounts(List.of(build.empty()));
    }

    @Override
    public void warmUp() throws IOException, InterruptedException {
        verdictBuild.prepare(setup);
        var _ = headers();
    }

    @Override
    public Compilation<Program> compile(Submission submission, Signature signature)
            throws IOException, InterruptedException {
        Attempt attempt = compileWithHeaders(submission, signature, Set.of());
        if (attempt.succeeded()) {
            return new Compilation.Done<>(new Compiled(attempt, signature, List.of()));
        }
        var source = CppOutline.of(submission);
        List<String> changes = new CppCall(signature, submission.files().keySet(), source, Set.of()).changes;
        List<Submission> rewrites =
                VariableLengthArrays.REFUSAL.matcher(attempt.outcome().said()).find()
                        ? VariableLengthArrays.rewritesOf(submission)
                        : List.of();
        List<CompilerMessage> errors = CppFeature.explain(
                CppCompilerMessages.of(attempt.outcome(), compiler.isClang(), source, changes),
                compiler,
                !rewrites.isEmpty());
        for (Submission rewrite : rewrites) {
            Attempt retry = compileWithHeaders(rewrite, signature, attempt.headers());
            if (retry.succeeded()) {
                return new Compilation.Done<>(new Compiled(retry, signature, errors));
            }
        }
        return new Compilation.Rejected<>(errors);
    }

    /// Compiles again for as long as the errors name something that another standard header declares.
    private Attempt compileWithHeaders(Submission code, Signature signature, Set<String> known)
            throws IOException, InterruptedException {
        var included = new TreeSet<>(known);
        SandboxedCompiler.Outcome outcome = compile(code, signature, verdictBuild, included);
        for (int retries = 0; retries < RETRIES_MAX && outcome.folder().isEmpty(); retries++) {
            if (!included.addAll(headers().missing(outcome.said(), CppOutline.of(code)))) {
                break;
            }
            outcome = compile(code, signature, verdictBuild, included);
        }
        return new Attempt(code, included, outcome);
    }

    private CppHeaders headers() throws IOException, InterruptedException {
        CppHeaders known = headers;
        if (known == null) {
            known = verdictBuild.headers(setup);
            headers = known;
        }
        return known;
    }

    private SandboxedCompiler.Outcome compile(
            Submission submission, Signature signature, CppBuild build, Set<String> included)
            throws IOException, InterruptedException {
        build.prepare(setup);
        var call = new CppCall(signature, submission.files().keySet(), CppOutline.of(submission), included);
        var files = new TreeMap<>(submission.files());
        files.replaceAll((_, source) -> STANDARD_IMPORT.matcher(source).replaceAll(""));
        files.put(CppCall.FILE, call.code.toString());
        var mounts = new ArrayList<>(compiler.mounts(host.libraries()));
        mounts.add(Mount.same(build.folder()));
        // A wrapper may add libraries from folders that the compiler doesn't list.
        build.linkerInputs().stream().filter(Files::exists).map(Mount::same).forEach(mounts::add);
        String command = build.command("src/" + CppCall.FILE, "out/program");
        SandboxedCompiler.Outcome outcome = runCompiler(files, command, mounts);
        return onlyHidesTypeNames(outcome) ? runCompiler(files, command + " -fpermissive", mounts) : outcome;
    }

    /// Unlike clang, g++ refuses a member such as `stack<int> stack`. Its permissive mode would hide other errors, so
    /// it's only for code that has none.
    private static boolean onlyHidesTypeNames(SandboxedCompiler.Outcome outcome) {
        List<String> errors =
                outcome.said().lines().filter(line -> line.contains(" error: ")).toList();
        return outcome.folder().isEmpty()
                && !errors.isEmpty()
                && errors.stream().allMatch(line -> line.contains("changes meaning of"));
    }

    private SandboxedCompiler.Outcome runCompiler(Map<String, String> files, String command, List<Mount> mounts)
            throws IOException, InterruptedException {
        return host.compiler()
                .compile(new SandboxedCompiler.Call(
                        files,
                        command + " 1>&2",
                        mounts,
                        compiler.environment(),
                        COMPILER_BYTES,
                        COMPILER_SECONDS_MAX));
    }

    private NativeProgram program(SandboxedCompiler.Outcome outcome, Signature signature, List<Mount> mounts) {
        return new NativeProgram(
                host.sandbox(),
                outcome.folder().orElseThrow(),
                signature,
                mounts,
                RUNTIME_BYTES,
                _ -> Map.of("PATH", compiler.searchPath()));
    }

    private synchronized CppBuild checkedBuild(Signature signature) throws InterruptedException {
        if (checkedBuild == null) {
            CppBuild sanitized = build(CppBuild.Mode.SANITIZED);
            checkedBuild = startsPrograms(sanitized, signature) ? sanitized : build(CppBuild.Mode.LINES);
        }
        return checkedBuild;
    }

    /// Fedora's g++ comes without the sanitizers' libraries, and Apple's can hang before `main`.
    private boolean startsPrograms(CppBuild build, Signature signature) throws InterruptedException {
        var files = Map.of("probe.cpp", "#include <unistd.h>\nint main() { _exit(0); }");
        try {
            SandboxedCompiler.Outcome outcome = runCompiler(
                    files, build.standaloneCommand("src/probe.cpp", "out/program"), compiler.mounts(host.libraries()));
            if (outcome.folder().isEmpty()) {
                return false;
            }
            try (NativeProgram probe = program(outcome, signature, compiler.mounts(host.libraries()));
                    SandboxedProcess process = probe.start(Limits.DEFAULT);
                    var _ = new ProcessDeadline(process, SANITIZER_START_SECONDS_MAX)) {
                return process.await().status() == 0;
            }
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void close() {
        setup.close();
    }

    /// The verdict's build of a submission, which can make the checked one.
    private final class Compiled implements Program {
        private final Attempt attempt;
        private final NativeProgram executable;
        private final List<CompilerMessage> errorsAsWritten;

        Compiled(Attempt attempt, Signature signature, List<CompilerMessage> errorsAsWritten) {
            this.attempt = attempt;
            this.executable = program(attempt.outcome(), signature, libraries(verdictBuild));
            this.errorsAsWritten = errorsAsWritten;
        }

        @Override
        public SandboxedProcess start(Limits limits) throws IOException {
            return executable.start(limits);
        }

        @Override
        public Signature signature() {
            return executable.signature();
        }

        @Override
        public String header(String nonce) {
            return executable.header(nonce);
        }

        @Override
        public Optional<Compilation<Program>> asWritten() {
            return errorsAsWritten.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Compilation.Rejected<>(errorsAsWritten));
        }

        @Override
        public Optional<Program> checked() throws IOException, InterruptedException {
            CppBuild build = checkedBuild(signature());
            SandboxedCompiler.Outcome outcome = compile(attempt.code(), signature(), build, attempt.headers());
            if (outcome.folder().isEmpty()) {
                return Optional.empty();
            }
            // To find a line, it runs addr2line or atos. On macOS, the debug information is beside the program.
            var mounts = new ArrayList<>(compiler.mounts(host.libraries()));
            mounts.add(Mount.same(outcome.folder().get().resolve("out")));
            mounts.addAll(libraries(build));
            return Optional.of(program(outcome, signature(), mounts));
        }

        @Override
        public void close() {
            executable.close();
        }
    }
}
