package onsite.runner.language;

import java.io.IOException;
import java.nio.file.Path;
import onsite.runner.ProgramRunnerSettings;
import onsite.runner.java.JavaToolchain;
import onsite.runner.java.JavacProcessPool;
import onsite.runner.sandbox.BuildFolder;
import onsite.runner.sandbox.Sandbox;
import onsite.runner.sandbox.SharedLibraries;

/// A sandbox, and the other parts of the program runner that an [Installation] works with.
///
/// @param builds the folder for compiled programs
public record LanguageHost(
        ProgramRunnerSettings settings,
        Sandbox sandbox,
        SharedLibraries libraries,
        JavaToolchain jdk,
        JavacProcessPool javac,
        Path builds)
        implements AutoCloseable {
    /// @param sandbox is closed with the host
    public static LanguageHost open(ProgramRunnerSettings settings, Sandbox sandbox, SharedLibraries libraries)
            throws IOException {
        var jdk = new JavaToolchain(sandbox, libraries, settings.toolchains());
        jdk.train();
        var javac = new JavacProcessPool(jdk, settings.only().isPresent() ? 1 : 2, settings.onePerson());
        return new LanguageHost(settings, sandbox, libraries, jdk, javac, BuildFolder.open(settings.cacheDir()));
    }

    /// The folder for compiled files that several data folders can share.
    public Path toolchains() {
        return settings.toolchains();
    }

    public SandboxedCompiler compiler() {
        return new SandboxedCompiler(sandbox, libraries, builds);
    }

    /// How many processes wait for submissions; 0 starts each one on demand.
    public int warm() {
        return settings.only().isPresent() ? 0 : settings.workers();
    }

    @Override
    public void close() {
        javac.close();
        sandbox.close();
    }
}
