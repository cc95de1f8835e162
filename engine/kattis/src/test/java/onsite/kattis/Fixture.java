package onsite.kattis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import onsite.runner.ProgramRunner;
import onsite.runner.ProgramRunnerSettings;

/// One runner for all tests of this module.
final class Fixture {
    private static final ProgramRunner PROGRAM_RUNNER = opened();

    private Fixture() {}

    private static ProgramRunner opened() {
        Path cache = Path.of("target/judge").toAbsolutePath();
        Path toolchains = Path.of(System.getProperty("onsite.toolchains", cache.toString()));
        try {
            ProgramRunner programRunner =
                    ProgramRunner.open(ProgramRunnerSettings.in(cache).withToolchains(toolchains));
            Runtime.getRuntime().addShutdownHook(new Thread(programRunner::close));
            return programRunner;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static ProgramRunner programRunner() {
        return PROGRAM_RUNNER;
    }

    static KattisService packages() {
        return new KattisService(PROGRAM_RUNNER);
    }
}
