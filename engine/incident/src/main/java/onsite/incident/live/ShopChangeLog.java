package onsite.incident.live;

import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.ChangeLogEntry;
import onsite.incident.drill.DiffLine;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.ScriptedEvent;
import onsite.incident.drill.ShopScenario;

/// The change log: colleagues' changes before the shift, and during it so far.
final class ShopChangeLog {
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    private final ShopScenario scenario;
    private final ServerFleet fleet;
    private final Map<ChangeLogEntry, List<DiffLine>> diffs = new ConcurrentHashMap<>();

    ShopChangeLog(ShopScenario scenario, ServerFleet fleet) {
        this.scenario = scenario;
        this.fleet = fleet;
    }

    /// Returns the changes up to a second, newest first.
    ///
    /// @param start the time of day at second 0
    List<ChangeLogRow> at(int second, LocalTime start) {
        Stream<ChangeLogRow> during = scenario.world().reversed().stream()
                .filter(event -> event.by().isPresent() && event.at() <= second)
                .map(event -> listed(event, start.plusSeconds(event.at())));
        return Stream.concat(during, scenario.changes().stream().map(this::listed))
                .toList();
    }

    private static ChangeLogRow listed(ScriptedEvent event, LocalTime time) {
        String sql = event.action()
                .filter(each -> each.verb() == ActionType.RUN)
                .map(OperatorAction::target)
                .orElse("");
        return new ChangeLogRow(
                event.id(), "at " + CLOCK.format(time), event.by().orElseThrow(), event.what(), "", List.of(), sql);
    }

    private ChangeLogRow listed(ChangeLogEntry change) {
        Optional<ChangeLogEntry.Release> release = change.release();
        boolean runs = release.filter(each -> fleet.release(each.service()) == each.number())
                .isPresent();
        return new ChangeLogRow(
                change.id(),
                change.ago().map(ago -> ago + " ago").orElse(runs ? "during this shift" : "built, not deployed"),
                change.by(),
                change.what(),
                release.map(ChangeLogEntry.Release::file).orElse(""),
                diffs.computeIfAbsent(
                        change, _ -> release.map(scenario.releases()::diff).orElse(List.of())),
                release.flatMap(ChangeLogEntry.Release::migration).orElse(""));
    }
}
