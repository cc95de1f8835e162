package onsite.app.exercises.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.OldRows;
import onsite.app.platform.lifecycle.SessionEventLog;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.coach.session.TimedEvent;
import onsite.incident.shift.ShiftEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncidentAttemptLogTest {
    @TempDir
    private Path home;

    /// Stores the rows of a shift in the old format, and reads them back after the conversion.
    private List<ShiftEvent> converted(List<String> rows) {
        var id = SubmissionId.next(Instant.EPOCH, new Random(1));
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            var old = new OldRows(store.journal());
            rows.forEach(row -> old.addFields("shift", id.text(), fields(row), Instant.EPOCH));
            old.convert();
            return new SessionEventLog<>(store.journal(), ShiftEntries.KIND)
                    .find(id).orElseThrow().events().stream()
                            .map(TimedEvent::event)
                            .toList();
        }
    }

    private static Map<String, String> fields(String row) {
        return Stream.of(row.split("&"))
                .map(field -> field.split("=", -1))
                .collect(Collectors.toMap(field -> field[0], field -> field[1]));
    }

    @Test
    void everyEventKeepsItsStoredFields() {
        List<String> rows = List.of(
                "type=begin&exercise=drill:a&seed=12",
                "type=ready&clock=27093",
                "type=seconds&text=a",
                "type=page&text=a",
                "type=acknowledge",
                "type=action",
                "type=action&text=restart orders",
                "type=done",
                "type=done&text=a",
                "type=refused&text=a",
                "type=pin&key=k&text=a&signals=b c&visible=12&first=",
                "type=unpin&key=k",
                "type=tell&text=a&about=browse buy&next=10",
                "type=tell&text=a&about=&next=",
                "type=note&text=a",
                "type=over",
                "type=not-over&text=a",
                "type=end&why=stopped",
                "type=end&why=busy&text=a",
                "type=cause&where=a&what=b&since=c",
                "type=postmortem&response=a",
                "type=postmortem&cause=a&response=b&changes=c",
                "type=guess&guess=3 0",
                "type=run&load=1&servers=2&pool=3&answered=4&failed=5&missed=6&median=7&p99=1234567"
                        + "&paying=9&connections=10&waiting=11&charged=12");

        List<ShiftEvent> events =
                converted(rows.stream().map(row -> "second=7&" + row).toList());

        Optional<String> none = Optional.empty();
        Optional<String> a = Optional.of("a");
        assertThat(events)
                .containsExactly(
                        new ShiftEvent.Begin(7, "drill:a", none, Optional.of(12)),
                        new ShiftEvent.Ready(7, OptionalInt.of(27093)),
                        new ShiftEvent.Seconds(7, "a"),
                        new ShiftEvent.Page(7, "a"),
                        new ShiftEvent.Acknowledge(7),
                        new ShiftEvent.Action(7, none),
                        new ShiftEvent.Action(7, Optional.of("restart orders")),
                        new ShiftEvent.Done(7, none),
                        new ShiftEvent.Done(7, a),
                        new ShiftEvent.Refused(7, "a"),
                        new ShiftEvent.Pin(7, "k", "a", List.of("b", "c"), OptionalInt.of(12), OptionalInt.empty()),
                        new ShiftEvent.Unpin(7, "k"),
                        new ShiftEvent.Tell(7, "a", List.of("browse", "buy"), OptionalInt.of(10)),
                        new ShiftEvent.Tell(7, "a", List.of(), OptionalInt.empty()),
                        new ShiftEvent.Note(7, "a"),
                        new ShiftEvent.Over(7),
                        new ShiftEvent.NotOver(7, "a"),
                        new ShiftEvent.End(7, ShiftEvent.Ending.STOPPED),
                        new ShiftEvent.End(7, Optional.of(ShiftEvent.Ending.BUSY), a),
                        new ShiftEvent.Cause(7, "a", "b", "c"),
                        new ShiftEvent.Postmortem(7, none, a, none),
                        new ShiftEvent.Postmortem(7, a, Optional.of("b"), Optional.of("c")),
                        new ShiftEvent.Guess(7, "3 0"),
                        new ShiftEvent.Run(7, 1, 2, 3, 4, 5, 6, 7, 1234567, 9, 10, 11, 12));
        // No old format had a Look.
        assertThat(events.stream().map(Object::getClass).distinct())
                .hasSize(ShiftEvent.class.getPermittedSubclasses().length - 1);
    }

    @Test
    void aDamagedFieldDoesNotLoseItsEvent() {
        assertThat(converted(List.of("type=end&second=-4&why=bored", "type=tell&next=soon", "type=run&load=many")))
                .containsExactly(
                        new ShiftEvent.End(0, Optional.empty(), Optional.empty()),
                        new ShiftEvent.Tell(0, "", List.of(), OptionalInt.empty()),
                        new ShiftEvent.Run(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0));
    }

    @Test
    void aShiftWithoutASeedHasNoLapses() {
        assertThat(converted(List.of("type=begin&exercise=drill:a", "type=end&second=7&why=held"))
                        .getLast())
                .isEqualTo(new ShiftEvent.End(
                        7, Optional.of(ShiftEvent.Ending.HELD), Optional.empty(), Optional.of(List.of())));
    }
}
