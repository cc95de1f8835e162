package onsite.incident.live;

import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import onsite.incident.drill.Action;
import onsite.incident.drill.Change;
import onsite.incident.drill.DiffLine;
import onsite.incident.drill.Event;
import onsite.incident.drill.Scenario;
import onsite.incident.drill.Verb;

/// The change log: colleagues' changes before the shift, and during it so far.
final class History {
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    private final Scenario scenario;
    private final Fleet fleet;
    private final Map<Change, List<DiffLine>> diffs = new ConcurrentHashMap<>();

    History(Scenario scenario, Fleet fleet) {
        this.scenario = scenario;
        this.fleet = fleet;
    }

    /// Returns the changes up to a second, newest first.
    ///
    /// @param start the time of day at second 0
    List<ListedChange> at(int second, LocalTime start) {
        Stream<ListedChange> during = scenario.world().reversed().stream()
                .filter(event -> event.by().isPresent() && event.at() <= second)
                .map(event -> listed(event, start.plusSeconds(event.at())));
        return Stream.concat(during, scenario.changes().stream().map(this::listed))
                .toList();
    }

    private static ListedChange listed(Event event, LocalTime time) {
        String sql = event.action()
                .filter(each -> each.verb() == Verb.RUN)
                .map(Action::target)
                .orElse("");
        return new ListedChange(
                event.id(), "at " + CLOCK.format(time), event.by().orElseThrow(), event.what(), "", List.of(), sql);
    }

    private ListedChange listed(Change change) {
        Optional<Change.Release> release = change.release();
        boolean runs = release.filter(each -> fleet.release(each.service()) == each.number())
                .isPresent();
        return new ListedChange(
                change.id(),
                change.ago().map(ago -> ago + " ago").orElse(runs ? "during this shift" : "built, not deployed"),
                change.by(),
                change.what(),
                release.map(Change.Release::file).orElse(""),
                diffs.computeIfAbsent(
                        change, _ -> release.map(scenario.releases()::diff).orElse(List.of())),
                release.flatMap(Change.Release::migration).orElse(""));
    }
}
