package onsite.app.platform.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Grade;
import org.junit.jupiter.api.Test;

class EventCodecTest {
    sealed interface Event {
        record Plain(String text, boolean sure, int count, List<String> words) implements Event {}

        record TwoWords(Grade vote, Optional<Grade> guess, Place place, Map<String, String> rest) implements Event {}

        record WithJson(Optional<Point> json) implements Event {}
    }

    record Place(ExerciseId exercise, String note) {}

    public record Point(int x, int y) {}

    private static final EventCodec<Event> CODEC =
            EventCodec.of(Event.class, "do").withJson(Point.class);
    private static final Place PLACE = new Place(ExerciseId.of("lab:raft"), "late");

    @Test
    void eachKindOfComponentHasItsStoredForm() {
        assertStoredAs(
                new Event.Plain("a b", true, 7, List.of("x", "y")),
                Map.of("do", "plain", "text", "a b", "sure", "yes", "count", "7", "words", "x y"));
        assertStoredAs(
                new Event.TwoWords(Grade.STRONG_YES, Optional.empty(), PLACE, Map.of("file:A.java", "0,0,x")),
                Map.of(
                        "do",
                        "two-words",
                        "vote",
                        "strong-yes",
                        "exercise",
                        "lab:raft",
                        "note",
                        "late",
                        "file:A.java",
                        "0,0,x"));
        assertStoredAs(
                new Event.WithJson(Optional.of(new Point(1, 2))),
                Map.of("do", "with-json", "json", "{\"x\":1,\"y\":2}"));
    }

    private static void assertStoredAs(Event event, Map<String, String> fields) {
        assertThat(CODEC.write(event)).isEqualTo(fields);
        assertThat(CODEC.read(fields)).contains(event);
    }

    @Test
    void missingAndMalformedFieldsGetDefaults() {
        assertThat(CODEC.read(Map.of("do", "plain", "count", "-1"))).contains(new Event.Plain("", false, 0, List.of()));
        assertThat(CODEC.read(Map.of("do", "with-json", "json", "{"))).contains(new Event.WithJson(Optional.empty()));
    }

    @Test
    void anUnknownEventOrOneWithoutARequiredValueIsSkipped() {
        assertThat(CODEC.read(Map.of("do", "dance"))).isEmpty();
        assertThat(CODEC.read(Map.of("text", "a"))).isEmpty();
        assertThat(CODEC.read(Map.of("do", "two-words", "vote", "maybe", "exercise", "lab:raft")))
                .isEmpty();
        assertThat(CODEC.read(Map.of("do", "two-words", "vote", "yes", "exercise", "Not an id")))
                .isEmpty();
    }

    @Test
    void aMapCantOverwriteAComponentOrTheTag() {
        var event = new Event.TwoWords(Grade.NO, Optional.empty(), PLACE, Map.of("vote", "yes", "do", "plain"));

        assertThat(CODEC.write(event)).containsEntry("vote", "no").containsEntry("do", "two-words");
    }

    @Test
    void withoutATagTheFirstComponentNamesTheEvent() {
        EventCodec<Event> untagged = EventCodec.of(Event.class, "").withJson(Point.class);

        assertThat(untagged.read(Map.of("json", ""))).contains(new Event.WithJson(Optional.empty()));
        assertThat(untagged.read(Map.of("count", "1"))).isEmpty();
    }

    @Test
    void whateverIsReadSurvivesBeingWrittenAgain() {
        List<String> names = List.of("text", "sure", "count", "words", "vote", "guess", "exercise", "json", "other");
        List<String> values =
                List.of("", " ", "yes", "7", "99999999999", "a  b", "lab:raft", "{", "null", "[]", "{\"x\":1,\"y\":2}");
        var random = new Random(1);
        var seen = new HashSet<Class<?>>();
        for (int i = 0; i < 2_000; i++) {
            var fields = new HashMap<>(
                    Map.of("do", List.of("plain", "two-words", "with-json").get(i % 3)));
            names.stream()
                    .filter(_ -> random.nextInt(4) > 0)
                    .forEach(name -> fields.put(name, values.get(random.nextInt(values.size()))));
            CODEC.read(fields).ifPresent(event -> {
                seen.add(event.getClass());
                assertThat(CODEC.read(CODEC.write(event))).as("%s", fields).contains(event);
            });
        }
        assertThat(seen).hasSize(3);
    }
}
