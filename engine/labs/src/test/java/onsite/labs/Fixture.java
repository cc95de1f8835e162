package onsite.labs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.workshop.Workshop;
import onsite.workshop.WorkshopSettings;

/// The labs of the content folder, and one workshop for all tests.
public final class Fixture {
    static final Path CONTENT = Path.of("../../content").toAbsolutePath().normalize();
    static final Labs LABS = Labs.read(CONTENT);

    private static final class Opened {
        static final Workshop WORKSHOP = open();
    }

    private Fixture() {}

    public static Workshop workshop() {
        return Opened.WORKSHOP;
    }

    static Lab likeCounter() {
        return Objects.requireNonNull(LABS.labs().get(new Slug("like-counter")), LABS.diagnostics()::toString);
    }

    private static Workshop open() {
        Path cache = Path.of("target/workshop").toAbsolutePath();
        Path toolchains = Path.of(System.getProperty("onsite.toolchains", cache.toString()));
        try {
            Workshop workshop = Workshop.open(WorkshopSettings.in(cache)
                    .withToolchains(toolchains)
                    .forOneIn(Language.JAVA)
                    .forOnePerson());
            Runtime.getRuntime().addShutdownHook(new Thread(workshop::close));
            return workshop;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
