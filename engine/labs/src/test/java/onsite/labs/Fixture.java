package onsite.labs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.runner.ProgramRunner;
import onsite.runner.ProgramRunnerSettings;

/// The labs of the content folder, and one runner for all tests.
public final class Fixture {
    static final Path CONTENT = Path.of("../../content").toAbsolutePath().normalize();
    static final LabCatalog LABS = LabCatalog.read(CONTENT);

    private static final class Opened {
        static final ProgramRunner PROGRAM_RUNNER = open();
    }

    private Fixture() {}

    public static ProgramRunner programRunner() {
        return Opened.PROGRAM_RUNNER;
    }

    static Lab likeCounter() {
        return Objects.requireNonNull(LABS.labs().get(new Slug("like-counter")), LABS.diagnostics()::toString);
    }

    private static ProgramRunner open() {
        Path cache = Path.of("target/runner").toAbsolutePath();
        Path toolchains = Path.of(System.getProperty("onsite.toolchains", cache.toString()));
        try {
            ProgramRunner programRunner = ProgramRunner.open(ProgramRunnerSettings.in(cache)
                    .withToolchains(toolchains)
                    .forOneIn(Language.JAVA)
                    .forOnePerson());
            Runtime.getRuntime().addShutdownHook(new Thread(programRunner::close));
            return programRunner;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
