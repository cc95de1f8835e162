package onsite.migrations.records;

import java.util.List;
import onsite.coach.session.TimedEvent;
import onsite.exercise.ExerciseId;
import onsite.migrations.Exercises;
import onsite.migrations.json.Database;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;

/// Stores the scores of finished assisted rounds. Before format 227, their pages computed them. It reads the events as
/// [SessionEvents] leaves them.
public record SessionScores(Journal journal, Exercises exercises) {
    private static final String KIND = "session-score";

    public void store() {
        store("assisted", "assisted:", "slug");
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
}
