package onsite.runner.go;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import onsite.runner.language.Compilation;
import onsite.runner.language.SandboxedCompiler;
import onsite.runner.language.StdioLanguage;
import onsite.runner.language.StdioProgram;

/// Builds Go programs of `package main`, compiled and linked in the sandbox against the precompiled standard library.
///
/// @param networked whether programs may import `net` and the packages below it
record StdioGo(GoToolchain go, SandboxedCompiler compiler, boolean networked) implements StdioLanguage {
    private static final long OVERHEAD_BYTES = 64L << 20;

    @Override
    public Compilation<StdioProgram> build(SortedMap<String, String> files, Optional<String> entry, long memoryBytes)
            throws IOException, InterruptedException {

        go.prepare();
        for (String name : files.keySet()) {
            if (name.startsWith("_cgo_") && name.endsWith(".go")) {
                return Compilation.Rejected.because(name, "names that begin with _cgo_ are taken: rename the file");
            }
        }
        return compiler.standard(
                go.call(files, networked),
                Map.of("GOMEMLIMIT", memoryBytes + "B", "GOTRACEBACK", "single"),
                OVERHEAD_BYTES,
                16);
    }
}
