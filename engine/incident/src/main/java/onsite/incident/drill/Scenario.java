package onsite.incident.drill;

import java.time.LocalTime;
import java.util.List;
import java.util.stream.Stream;

/// Everything that it takes to run the shop.
///
/// @param clock the time of day at which it starts, to the minute
/// @param setup how this shop differs from the usual one; nobody remembers when that was done
/// @param world in order
/// @param changes the newest first
public record Scenario(LocalTime clock, Alert alert, List<Action> setup, List<Event> world, List<Change> changes) {
    public Scenario {
        setup = List.copyOf(setup);
        world = List.copyOf(world);
        changes = List.copyOf(changes);
    }

    public Releases releases() {
        return new Releases(changes);
    }

    /// The setup, and then the settings among the changes, the oldest first.
    public List<Action> before() {
        return Stream.concat(setup.stream(), changes.reversed().stream().flatMap(each -> each.setting().stream()))
                .toList();
    }

    /// The settings and switches once every event has happened.
    public Configuration afterEvents() {
        return new Configuration(
                Stream.concat(before().stream(), world.stream().flatMap(each -> each.action().stream()))
                        .toList());
    }
}
