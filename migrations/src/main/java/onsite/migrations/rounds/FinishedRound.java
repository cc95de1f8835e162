package onsite.migrations.rounds;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.coach.session.SessionScore;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Level;
import onsite.migrations.Exercises;
import onsite.migrations.advice.Reading;
import onsite.migrations.designs.DesignRecord;
import onsite.migrations.json.Database;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;
import onsite.migrations.reviews.ProgramReviewConversion;
import onsite.migrations.reviews.ProgramReviewConversion.OldExercise;

/// Looks up what the journal and the content have about a finished round, beside its events.
record FinishedRound(Journal journal, Exercises exercises, OldRound round) {
    Instant ended() {
        return round.endedAt().orElseThrow();
    }

    String subject() {
        return "round/" + round.id();
    }

    /// Empty if it's damaged, like any other record.
    <T> Optional<T> current(String kind, String id, Class<T> type) {
        return journal.current(kind, id).flatMap(entry -> Database.attempt(() -> Json.read(entry.body(), type)));
    }

    Optional<Reading> reading() {
        return current("reading", subject(), Reading.class).filter(_ -> round.takesReader());
    }

    boolean wasRecorded() {
        return journal.entriesLike("transcript", round.id() + "/%").stream()
                .anyMatch(entry -> journal.current("transcript", entry.id()).isPresent());
    }

    /// Of an interview on its own page.
    Optional<SessionScore> score(OldItem item) {
        return journal.entries("session-score", item.session()).stream()
                .findFirst()
                .flatMap(entry -> Database.attempt(() -> Json.read(entry.body(), SessionScore.class)));
    }

    Optional<DesignRecord> design(OldItem item) {
        return DesignRecord.of(journal, item.session(), item.index());
    }

    /// The level of its design interview, of its loop, or else of the candidate's target at the time.
    Level level() {
        List<Journal.Entry> targets = journal.entries("target");
        Optional<JsonNode> target = targets.reversed().stream()
                .filter(entry -> !entry.at().isAfter(ended()))
                .findFirst()
                .or(() -> targets.stream().findFirst())
                .map(entry -> entry.body().path("level"));
        Optional<JsonNode> loop = journal.entries("session", round.loop()).stream()
                .findFirst()
                .map(plan -> plan.body().at("/body/level"));
        return round.items().stream()
                .flatMap(item -> design(item).stream())
                .findFirst()
                .map(DesignRecord::level)
                .or(() -> loop.or(() -> target).flatMap(level -> Level.of(level.asText())))
                .orElse(Level.SENIOR);
    }

    /// Erasing what a candidate pasted can't reach a copy of its name, so that's left out.
    Optional<String> name(OldItem item) {
        ExerciseId id = item.exercise();
        return id.isPasted()
                ? Optional.empty()
                : Optional.of(ProgramReviewConversion.exercise(id)
                        .map(OldExercise::name)
                        .or(() -> exercises.name(id))
                        .orElse(id.slug().text()));
    }

    /// `story` or `project`; empty for other questions and exercises.
    Optional<String> experience(OldItem item) {
        boolean asksForStory = item.exercise().isPasted()
                ? journal.entries("pasted-question", item.exercise().slug().text()).stream()
                        .anyMatch(entry -> entry.body().path("kind").asText().equals("story"))
                : exercises
                        .text(item.exercise())
                        .filter(asks -> asks.startsWith("Tell me about"))
                        .isPresent();
        return Optional.of(item.type()).filter(_ -> item.isQuestion()).map(type -> switch (type) {
            case PROJECT -> "project";
            case BEHAVIORAL -> asksForStory ? "story" : null;
            default -> null;
        });
    }
}
