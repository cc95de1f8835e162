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
    /// How much longer the shop runs normally in a shift, so that every chart shows what to compare with.
    static final int LEAD_IN_SECONDS = 30;

    public ShopScenario {
        setup = List.copyOf(setup);
        world = List.copyOf(world);
        changes = List.copyOf(changes);
    }

    /// The first seconds of a shift, in which nothing has happened yet.
    public int normalSeconds() {
        return world.stream().mapToInt(ScriptedEvent::at).filter(at -> at > 0).reduce(LEAD_IN_SECONDS, Math::min);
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
