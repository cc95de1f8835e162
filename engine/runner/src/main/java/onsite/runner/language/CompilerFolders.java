package onsite.runner.language;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import onsite.runner.sandbox.FileFingerprint;
import onsite.runner.sandbox.SandboxSpec.Mount;

/// The folders that a C or C++ compiler needs in the sandbox. A submission can include any file in them, so they
/// leave out `share` and `etc`, and `/usr/local` unless the compiler is there.
public final class CompilerFolders {
    private static final List<String> OF_PREFIX = List.of("bin", "include", "lib", "lib64", "libexec");

    /// Linker scripts name libraries under `/lib` on Debian, and `/lib64` on Fedora, where `ld` is an alternative.
    private static final List<String> OF_SYSTEM = List.of(
            "/lib", "/lib64", "/bin/sh", "/etc/alternatives/ld", "/Library/Developer", "/Applications/Xcode.app");

    private CompilerFolders() {}

    public static List<Mount> mountsFor(Path compiler) throws IOException {
        var folders = new LinkedHashSet<Path>();
        for (Path prefix : List.of(Path.of("/usr"), prefixOf(compiler), prefixOf(compiler.toRealPath()))) {
            OF_PREFIX.forEach(name -> folders.add(prefix.resolve(name)));
            // The sysroot and the binutils of a compiler that brings its own, such as x86_64-conda-linux-gnu
            FileFingerprint.entriesOf(prefix).stream()
                    .filter(entry -> String.valueOf(entry.getFileName()).matches("(x86_64|aarch64)-.*linux.*"))
                    .forEach(folders::add);
        }
        OF_SYSTEM.forEach(name -> folders.add(Path.of(name)));
        return folders.stream().filter(Files::exists).map(Mount::same).toList();
    }

    private static Path prefixOf(Path program) {
        return program.resolveSibling("..").normalize();
    }
}
