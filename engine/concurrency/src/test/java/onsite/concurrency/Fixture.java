package onsite.concurrency;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import onsite.exercise.Language;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;
import onsite.runner.ProgramRunnerSettings;

/// One sandbox for all tests of this module.
final class Fixture {
    private static final Path ROOT = projectRoot();
    private static final ExecutionSlot PLACE = entered(opened());

    private Fixture() {}

    private static Path projectRoot() {
        Path folder = Path.of("").toAbsolutePath();
        while (folder != null && !Files.isDirectory(folder.resolve("content/problems"))) {
            folder = folder.getParent();
        }
        return Objects.requireNonNull(folder, "the tests run inside the project");
    }

    private static ProgramRunner opened() {
        Path cache = ROOT.resolve("engine/concurrency/target/judge");
        Path toolchains = Path.of(System.getProperty("onsite.toolchains", cache.toString()));
        try {
            ProgramRunner programRunner = ProgramRunner.open(
                    ProgramRunnerSettings.in(cache).withToolchains(toolchains).forOneIn(Language.JAVA));
            Runtime.getRuntime().addShutdownHook(new Thread(programRunner::close));
            return programRunner;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ExecutionSlot entered(ProgramRunner programRunner) {
        try {
            return programRunner.awaitIdleSlot();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    static Path content() {
        return ROOT.resolve("content");
    }

    static Path katas() {
        return content().resolve("threads");
    }

    /// Several tests use it at once.
    static ExecutionSlot place() {
        return PLACE;
    }
}
