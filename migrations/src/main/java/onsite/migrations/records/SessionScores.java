package onsite.migrations.records;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import onsite.coach.session.TimedEvent;
import onsite.exercise.ExerciseId;
import onsite.migrations.Exercises;
import onsite.migrations.json.Database;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;

/// Stores the scores of finished code reviews and assisted rounds. Before format 227, their pages computed them.
/// It reads the events as [SessionEvents] leaves them.
public record SessionScores(Journal journal, Exercises exercises) {
    private static final String KIND = "session-score";

    public void store() {
        store("code-review", "reviews:", "slug");
        store("assisted", "assisted:", "slug");
        for (String review : journal.sessions("code-review").keySet()) {
            journal.entries(KIND, review).forEach(score -> journal.rewrite(score, this::nameRows));
        }
    }

    /// @param field of the first event, which gives the exercise's id together with the prefix
    private void store(String kind, String prefix, String field) {
        journal.sessions(kind).forEach((id, entries) -> {
            if (journal.entries(KIND, id).isEmpty()) {
                List<TimedEvent<String>> events = entries.stream()
                        .map(entry -> new TimedEvent<>(entry.body().toString(), entry.at()))
                        .toList();
                String exercise = prefix + entries.getFirst().body().path(field).asText();
                Database.attempt(() -> exercises.score(ExerciseId.of(exercise), events))
                        .flatMap(score -> score)
                        .ifPresent(score -> journal.append(
                                KIND, id, Json.write(score), events.getLast().at()));
            }
        });
    }

    /// A review's rows had the id of each program's exercise in place of a name.
    private void nameRows(ObjectNode score) {
        for (JsonNode each : score.path("rows")) {
            if (each instanceof ObjectNode row) {
                ExerciseId id = ExerciseId.of(row.path("name").asText());
                row.put("name", exercises.name(id).orElse(id.slug().text()));
            }
        }
    }
}
