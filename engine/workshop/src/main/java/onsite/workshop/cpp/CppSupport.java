package onsite.workshop.cpp;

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
import onsite.workshop.language.Compilation;
import onsite.workshop.language.InstallAdvice;
import onsite.workshop.language.LanguageHost;
import onsite.workshop.language.LanguageSupport;
import onsite.workshop.language.Lazy;
import onsite.workshop.language.NativeProgram;
import onsite.workshop.language.Program;
import onsite.workshop.language.SandboxedCompiler;
import onsite.workshop.language.Toolchain;
import onsite.workshop.sandbox.SandboxSpec.Mount;

/// Compiles and starts C++ submissions in the sandbox.
record CppSupport(LanguageHost host, SandboxedCompiler confined, Lazy<Optional<CppCompiler>> found)
        implements LanguageSupport {
    private static final long RUNTIME_BYTES = 32L << 20;

    @Override
    public Language language() {
        return Language.CPP;
    }

    @Override
    public Toolchain toolchain() {
        return found.getUnchecked()
                .map(each -> Toolchain.found(
                        Language.CPP, (each.isClang() ? "clang " : "g++ ") + each.version(), each.program()))
                .orElseGet(
                        () -> Toolchain.missing(Language.CPP, InstallAdvice.CPP.install("g++ 11, clang 13 or newer")));
    }

    @Override
    public void warmUp() throws IOException, InterruptedException {
        if (found.get().isPresent()) {
            var _ = found.get().orElseThrow().prepare(false, host.toolchains().toAbsolutePath());
        }
    }

    @Override
    public Compilation<Program> compile(Submission submission, Signature signature)
            throws IOException, InterruptedException {
        return compile(submission, signature, false);
    }

    private Compilation<Program> compile(Submission submission, Signature signature, boolean isChecked)
            throws IOException, InterruptedException {
        CppCompiler compiler =
                found.get().orElseThrow(() -> new IOException(toolchain().advice()));
        Path prepared = compiler.prepare(isChecked, host.toolchains().toAbsolutePath());
        var source = new CppOutline(String.join("\n", submission.files().values()));
        var call = new CppCall(signature, submission.files().keySet(), source);
        var files = new TreeMap<>(submission.files());
        files.put(CppCall.FILE, call.code.toString());
        var tools = new ArrayList<>(compiler.mounts());
        tools.add(Mount.same(prepared));
        String script = compiler.build(isChecked, prepared, "src/" + CppCall.FILE, "out/program") + " 1>&2";
        var environment = Map.of("PATH", "/usr/bin:/bin", "TMPDIR", "/tmp", "LC_ALL", "C");
        SandboxedCompiler.Outcome outcome =
                confined.compile(new SandboxedCompiler.Call(files, script, tools, environment, 1L << 30, 30));
        if (outcome.folder().isEmpty()) {
            Submission rewritten =
                    ClangHabits.REFUSAL.matcher(outcome.said()).find() ? ClangHabits.rewritten(submission) : submission;
            if (!rewritten.equals(submission)) {
                return compile(rewritten, signature, isChecked);
            }
            return new Compilation.Rejected<>(
                    CppCompilerMessages.of(outcome, compiler.isClang(), source, call.changes));
        }
        // The checked build calls addr2line.
        var mounts = new ArrayList<>(isChecked ? tools : List.of());
        mounts.addAll(host.libraries().mounts(List.of(prepared.resolve("empty"))));
        return new Compilation.Done<>(new NativeProgram(
                host.sandbox(),
                outcome.folder().get(),
                signature,
                mounts,
                RUNTIME_BYTES,
                _ -> Map.of("PATH", "/usr/bin"),
                Optional.of(() -> compile(submission, signature, true))));
    }
}
