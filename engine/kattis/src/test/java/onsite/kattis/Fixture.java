package onsite.kattis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import onsite.workshop.Workshop;
import onsite.workshop.WorkshopSettings;

/// One workshop for all tests of this module.
final class Fixture {
    private static final Workshop WORKSHOP = opened();

    private Fixture() {}

    private static Workshop opened() {
        Path cache = Path.of("target/judge").toAbsolutePath();
        Path toolchains = Path.of(System.getProperty("onsite.toolchains", cache.toString()));
        try {
            Workshop workshop = Workshop.open(WorkshopSettings.in(cache).withToolchains(toolchains));
            Runtime.getRuntime().addShutdownHook(new Thread(workshop::close));
            return workshop;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Workshop workshop() {
        return WORKSHOP;
    }

    static KattisPackages packages() {
        return new KattisPackages(WORKSHOP);
    }
}
