package onsite.migrations.reviews;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.coach.session.RetiredSession;
import onsite.exercise.ExerciseId;
import onsite.migrations.Exercises;
import onsite.migrations.json.Database;
import onsite.migrations.json.Fields;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;
import onsite.migrations.reviews.OldProgramReview.Event;

/// Replaces the events of each review of five programs with a [RetiredSession], and stores its score if it was
/// finished. Run it after the reviews of pull requests have got their own kind.
public record ProgramReviewConversion(Journal journal, Exercises exercises) {
    /// @param text how a mock round introduced it
    public record OldExercise(String name, String text) {}

    /// By [ExerciseId#text].
    public static final Map<String, OldExercise> EXERCISES = Map.of(
            "reviews:problems",
            new OldExercise("Review five solutions", "Five solutions pass their examples. Which would you merge?"),
            "reviews:threads",
            new OldExercise(
                    "Review five concurrent classes", "Five classes claim to be thread-safe. Which would you merge?"));

    private static final String KIND = "code-review";
    private static final String SCORE = "session-score";

    /// Empty unless it's one of the [#EXERCISES].
    public static Optional<OldExercise> exercise(ExerciseId id) {
        return Optional.ofNullable(EXERCISES.get(id.text()));
    }

    public void run() {
        journal.sessions(KIND).forEach(this::convert);
        journal.deleteAll(KIND);
    }

    private void convert(String id, List<Journal.Entry> entries) {
        Event begin = event(entries.getFirst());
        String exercise = "reviews:" + begin.get("slug");
        OldExercise old = EXERCISES.get(exercise);
        if (old == null) {
            return; // its first event is damaged, so no version could open it
        }
        List<OldProgramReview> reviews = new ArrayList<>();
        boolean isFinished = replay(entries, reviews);
        for (int i = 0; i < reviews.size(); i++) {
            reviews.get(i).addCode("Your draft of a repair", draft(id, i));
        }

        var session = new RetiredSession(
                ExerciseId.of(exercise),
                old.name(),
                begin.get("round"),
                entries.getFirst().at(),
                List.of(),
                reviews.stream().map(OldProgramReview::part).toList());
        Instant end = entries.getLast().at();
        journal.append("retired", id, Json.write(session), end);

        List<Journal.Entry> scores = journal.entries(SCORE, id);
        scores.forEach(score -> journal.rewrite(score, this::nameRows));
        if (isFinished && scores.isEmpty()) {
            var answered = reviews.stream().filter(OldProgramReview::isAnswered).toList();
            var score = new OldReviewScore(answered, reviews.size()).score(begin.has("round"));
            journal.append(SCORE, id, Json.write(score), end);
        }
    }

    /// @param reviews receives the programs
    /// @return whether the review was finished
    private boolean replay(List<Journal.Entry> entries, List<OldProgramReview> reviews) {
        Instant shown = entries.getFirst().at();
        int number = 0;
        for (Journal.Entry entry : entries) {
            Event event = event(entry);
            Duration after = Duration.between(shown, entry.at());
            Optional<OldProgramReview> current = reviews.stream().skip(number).findFirst();
            switch (event.get("do")) {
                case "program" -> reviews.add(new OldProgramReview(name(event.get("exercise")), event));
                case "try" -> current.ifPresent(it -> it.tried(event));
                case "answer" -> current.ifPresent(it -> it.answered(event, after));
                case "repair" -> current.ifPresent(it -> it.repaired(event));
                case "next" -> {
                    number++;
                    shown = entry.at();
                }
                case "end" -> {
                    return true;
                }
                default -> {}
            }
        }
        return number >= reviews.size();
    }

    private static Event event(Journal.Entry entry) {
        return new Event(Fields.of(entry).orElse(Map.of()));
    }

    /// A form's draft has a hash and the typed text for each field that changed, and this form had one field.
    private String draft(String id, int number) {
        return journal.latestDraft("form/repair." + id + "." + number).stream()
                .flatMap(draft -> Json.parse(draft.source()).valueStream())
                .map(field -> field.path(1).asText())
                .findFirst()
                .orElse("");
    }

    /// A stored score's rows had the id of each program's exercise in place of a name.
    private void nameRows(ObjectNode score) {
        for (JsonNode each : score.path("rows")) {
            if (each instanceof ObjectNode row) {
                row.put("name", name(row.path("name").asText()));
            }
        }
    }

    private String name(String exercise) {
        return Database.attempt(() -> ExerciseId.of(exercise))
                .map(id -> exercises.name(id).orElse(id.slug().text()))
                .orElse(exercise);
    }
}
