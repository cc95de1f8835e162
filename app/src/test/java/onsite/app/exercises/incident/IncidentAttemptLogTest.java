package onsite.app.exercises.incident;

import static onsite.app.exercises.incident.IncidentAttemptLog.CODEC;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.incident.shift.ShiftEvent;
import org.junit.jupiter.api.Test;

class IncidentAttemptLogTest {
    private static Map<String, String> fields(String row) {
        return Stream.of(row.split("&"))
                .map(field -> field.split("=", -1))
                .collect(Collectors.toMap(field -> field[0], field -> field[1]));
    }

    @Test
    void everyEventKeepsItsStoredFields() {
        List<String> rows = List.of(
                "type=begin&exercise=drill:a",
                "type=begin&exercise=drill:a&talk=yes&round=r",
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
                "type=say&text=a&signal=b",
                "type=say&text=a&maybe=b\nc",
                "type=guess&guess=3 0",
                "type=run&load=1&servers=2&pool=3&answered=4&failed=5&missed=6&median=7&p99=1234567"
                        + "&paying=9&connections=10&waiting=11&charged=12");

        var seen = new HashSet<Class<?>>();
        for (String row : rows) {
            Map<String, String> stored = fields("second=7&" + row);
            ShiftEvent event = CODEC.read(stored).orElseThrow();
            assertThat(CODEC.write(event)).isEqualTo(stored);
            seen.add(event.getClass());
        }
        assertThat(seen).hasSameSizeAs(ShiftEvent.class.getPermittedSubclasses());
    }

    @Test
    void aDamagedFieldDoesNotLoseItsEvent() {
        assertThat(CODEC.read(fields("type=end&second=-4&why=bored")))
                .contains(new ShiftEvent.End(0, Optional.empty(), Optional.empty()));
        assertThat(CODEC.read(fields("type=tell&next=soon")))
                .contains(new ShiftEvent.Tell(0, "", List.of(), OptionalInt.empty()));
        assertThat(CODEC.read(fields("type=run&load=many"))).isPresent();
    }
}
