package onsite.migrations.designs;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.exercise.interview.Level;
import onsite.interviewer.SavedLines;
import onsite.migrations.advice.Timeline;
import onsite.migrations.advice.Timeline.Entry;
import onsite.migrations.advice.Timeline.Kind;
import onsite.migrations.advice.Timeline.Moment;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;

/// The converted events of a design interview in a mock round, and what was said in it.
///
/// @param item its index in the round
public record DesignRecord(List<Journal.Entry> events, Timeline timeline, int item) {
    public static Optional<DesignRecord> of(Journal journal, String id, int item) {
        List<Journal.Entry> events = journal.entries("design-interview", id);
        if (events.isEmpty()) {
            return Optional.empty();
        }
        SavedLines saved = journal.entries("lines", "design/" + id).stream()
                .map(entry -> Json.read(entry.body(), SavedLines.class))
                .reduce(SavedLines.NONE, SavedLines::followedBy);
        List<Entry> said = new ArrayList<>();
        var record = new DesignRecord(events, new Timeline(said), item);
        for (int i = 0; i < events.size(); i++) {
            int position = i;
            Moment moment = record.moment(events.get(i).at());
            JsonNode event = events.get(i).body();
            if (type(event).equals("Talk")) {
                String reply = event.at("/reply/answer").asText() + " "
                        + event.at("/reply/words").asText();
                said.add(new Entry(Kind.CANDIDATE, moment, event.path("text").asText()));
                said.add(new Entry(Kind.INTERVIEWER, moment, reply.strip()));
            }
            saved.lines().stream()
                    .filter(each -> each.after() == position)
                    .forEach(each -> said.add(new Entry(
                            each.line().byCandidate() ? Kind.CANDIDATE : Kind.INTERVIEWER,
                            moment,
                            each.line().words())));
        }
        said.removeIf(entry -> entry.text().isEmpty());
        return Optional.of(record);
    }

    private static String type(JsonNode event) {
        return event.path("type").asText();
    }

    public Level level() {
        return Level.of(begin().path("level").asText()).orElse(Level.SENIOR);
    }

    JsonNode begin() {
        return events.getFirst().body();
    }

    Moment moment(Instant at) {
        return new Moment(item, at, Duration.between(events.getFirst().at(), at));
    }

    /// The events of these types, oldest first.
    Stream<Journal.Entry> all(String... types) {
        return events.stream().filter(event -> Set.of(types).contains(type(event.body())));
    }

    Optional<Moment> first(String type, Predicate<JsonNode> which) {
        return all(type).filter(event -> which.test(event.body())).findFirst().map(event -> moment(event.at()));
    }
}
