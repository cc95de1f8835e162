package onsite.runner.sandbox;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// The compiled seccomp filter files. Empty for an unsupported architecture.
///
/// @param alone for processes without a network
/// @param networked for those in a [PrivateNetwork]
record SystemCallFilters(Optional<Path> alone, Optional<Path> networked) {
    static SystemCallFilters in(Path scratch) throws IOException {
        return new SystemCallFilters(
                written(scratch.resolve("seccomp.bpf"), false), written(scratch.resolve("seccomp-network.bpf"), true));
    }

    private static Optional<Path> written(Path file, boolean networked) throws IOException {
        Optional<byte[]> program =
                Architecture.current().map(architecture -> Seccomp.forNamespaces(architecture, networked));
        return program.isPresent() ? Optional.of(CacheFile.write(file, program.get())) : Optional.empty();
    }
}
