package onsite.incident.drill;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import onsite.exercise.Slug;

/// The drills of the content folder, and seconds to test rules with.
public final class TestDrills {
    static final Path CONTENT = Path.of("../../content").toAbsolutePath().normalize();
    static final DrillCatalog ALL = DrillCatalog.read(CONTENT);

    private TestDrills() {}

    public static Drill drill(String slug) {
        return Objects.requireNonNull(ALL.drills().get(new Slug(slug)), ALL.diagnostics()::toString);
    }

    /// Ten checkouts a second.
    ///
    /// @param stretches pairs: for how many seconds, and how many of the ten fail
    public static List<PerSecondTraffic> checkouts(int... stretches) {
        var seconds = new ArrayList<PerSecondTraffic>();
        for (int i = 0; i < stretches.length; i += 2) {
            int failed = stretches[i + 1];
            var tally = new RequestStats(Collections.nCopies(10 - failed, 80), Map.of("HTTP 500", failed));
            for (int n = 0; n < stretches[i]; n++) {
                seconds.add(new PerSecondTraffic(seconds.size(), Map.of(UserJourney.BUY, tally)));
            }
        }
        return seconds;
    }
}
