package onsite.runner.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// macOS's own sandbox: `sandbox-exec`, with a profile that denies by default. Apple doesn't document the profile's
/// language, so Onsite uses it only after a [SandboxProbe].
///
/// @param program `sandbox-exec`
record Seatbelt(Path program) {
    static final Seatbelt OF_MACOS = new Seatbelt(Path.of("/usr/bin/sandbox-exec"));

    /// macOS has no `ldd`, so a process can read all the places where the system and package managers keep software.
    private static final String BASE = """
            (version 1)
            (deny default)
            (allow process-fork process-exec)
            (allow signal (target same-sandbox))
            (allow process-info* (target same-sandbox))
            (allow file-read-metadata)
            (allow sysctl-read (sysctl-name-prefix "hw.") (sysctl-name-prefix "machdep.cpu.")
                (sysctl-name-prefix "kern.os") (sysctl-name-prefix "kern.max") (sysctl-name "kern.argmax")
                (sysctl-name "kern.hostname") (sysctl-name "kern.version") (sysctl-name "kern.usrstack64")
                (sysctl-name "kern.boottime") (sysctl-name "kern.secure_kernel")
                (sysctl-name "sysctl.proc_translated") (sysctl-name "vm.loadavg"))
            (allow mach-lookup (global-name "com.apple.system.opendirectoryd.libinfo"))
            (allow file-read* file-map-executable (literal "/") (subpath "/System/Library")
                (subpath "/System/Cryptexes") (subpath "/System/Volumes/Preboot/Cryptexes") (subpath "/bin")
                (subpath "/usr/bin") (subpath "/usr/lib") (subpath "/usr/libexec") (subpath "/usr/share")
                (subpath "/private/var/db/timezone") (subpath "/private/var/db/dyld")
                (subpath "/private/var/select") (subpath "/Library/Apple")
                (subpath "/Library/Developer/CommandLineTools") (subpath "/Library/Frameworks")
                (subpath "/Applications/Xcode.app") (subpath "/opt/homebrew/Cellar") (subpath "/usr/local/Cellar")
                (subpath "/opt/local/lib") (subpath "/opt/local/Library/Frameworks") (subpath "/nix/store"))
            (allow file-read* file-write-data (literal "/dev/null") (literal "/dev/zero") (literal "/dev/random")
                (literal "/dev/urandom"))
            """;

    /// @return empty unless Java runs in it and every probe is refused; the reason goes to `complaints`
    Optional<Sandbox> open(Path cache, SharedLibraries libraries, List<String> complaints) {
        Path jdk = Path.of(System.getProperty("java.home"));
        String startJava = ShellQuoting.quote(List.of(jdk + "/bin/java", "-XX:-UsePerfData", "--version"));
        var probe =
                new SandboxProbe(Path.of("/bin/bash"), startJava + " >/dev/null", List.of(SandboxSpec.Mount.same(jdk)));
        try {
            var sandbox = new HostProcesses(cache, Optional.of(this));
            probe.requireConfining(sandbox, cache, libraries);
            return Optional.of(sandbox);
        } catch (IOException e) {
            complaints.add("the sandbox of macOS doesn't work here: " + e.getMessage());
            return Optional.empty();
        }
    }

    /// The words that go before a command. Paths are parameters, so that none can change the profile.
    List<String> command(SandboxSpec spec, Path scratch, Optional<PortRange> ports) throws IOException {
        var words = new ArrayList<>(List.of(program.toString()));
        var profile = new StringBuilder(BASE).append(spec.database() ? "(allow ipc-sysv-shm ipc-sysv-sem)\n" : "");
        for (SandboxSpec.Mount mount : spec.mounts()) {
            Path path = mount.source().toRealPath();
            allow("file-read* file-map-executable", path, profile, words);
            // An interpreter from pyenv or conda loads libraries from its own installation.
            Path libraries = path.resolveSibling("../lib").normalize();
            if (path.resolveSibling("").endsWith("bin") && Files.isDirectory(libraries)) {
                allow("file-read* file-map-executable", libraries, profile, words);
            }
        }
        for (Path folder :
                Stream.concat(Stream.of(scratch), spec.writable().stream()).toList()) {
            allow("file-read* file-write* file-map-executable", folder.toRealPath(), profile, words);
        }
        ports.stream()
                .flatMapToInt(range -> IntStream.rangeClosed(range.first(), range.last()))
                .forEach(port -> profile.append("""
                        (allow network-bind network-inbound (local tcp "localhost:%1$d"))
                        (allow network-outbound (remote tcp "localhost:%1$d"))
                        """.formatted(port)));
        words.addAll(List.of("-p", profile.toString()));
        return words;
    }

    private static void allow(String operations, Path path, StringBuilder profile, List<String> words) {
        String parameter = "PATH" + words.size();
        words.add("-D" + parameter + "=" + path);
        profile.append("(allow " + operations + " (subpath (param \"" + parameter + "\")))\n");
    }
}
