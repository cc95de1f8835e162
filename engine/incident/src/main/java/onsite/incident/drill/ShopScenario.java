package onsite.incident.drill;

import java.time.LocalTime;
import java.util.List;
import java.util.stream.Stream;

/// Everything needed to run the shop for one exercise.
///
/// @param clock the time of day at which it starts, to the minute
/// @param setup differences from the default shop, which don't appear in the change log
/// @param world the scripted events, in order
/// @param changes newest first
public record ShopScenario(
        LocalTime clock,
        AlertRule alert,
        List<OperatorAction> setup,
        List<ScriptedEvent> world,
        List<ChangeLogEntry> changes) {
    public ShopScenario {
        setup = List.copyOf(setup);
        world = List.copyOf(world);
        changes = List.copyOf(changes);
    }

    public ReleaseSources releases() {
        return new ReleaseSources(changes);
    }

    /// Returns the actions to apply before the shift: the setup, then the setting changes, oldest first.
    public List<OperatorAction> before() {
        return Stream.concat(setup.stream(), changes.reversed().stream().flatMap(each -> each.setting().stream()))
                .toList();
    }

    /// Returns the configuration after all scripted events.
    public ShopConfiguration afterEvents() {
        return new ShopConfiguration(
                Stream.concat(before().stream(), world.stream().flatMap(each -> each.action().stream()))
                        .toList());
    }
}
