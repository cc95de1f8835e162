package onsite.migrations.rounds;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.interview.Grade;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;

/// Stores the ratings that a finished round's grades gave its exercises. Older versions only did that once a page
/// needed them, and the grades that they follow from are about to go.
record RatedPractice(Journal journal, OldRound round) {
    private static final String KIND = "done";
    private static final int MINUTES_MAX = 600;

    void store(Instant ended) {
        rating().ifPresent(rating -> round.items().stream()
                .filter(item -> !item.isProblem() && item.room.isEmpty())
                .forEach(item -> store(item, rating, ended)));
    }

    /// The interviewer's grades count before the candidate's own.
    private Optional<String> rating() {
        Map<String, Grade> given = round.grades().isEmpty() ? round.ownGrades() : round.grades();
        boolean wasHeld = !round.grades().isEmpty() || round.items().stream().anyMatch(RatedPractice::isAttempted);
        if (given.isEmpty() || !wasHeld || round.isRetry() || Scorecard.isEarly(round.used(), round.allowed())) {
            return Optional.empty();
        }
        return Optional.of(
                switch (RoundScore.vote(given.values())) {
                    case STRONG_NO -> "again";
                    case NO -> "hard";
                    case YES -> "good";
                    case STRONG_YES -> "easy";
                });
    }

    private static boolean isAttempted(OldItem item) {
        return item.isProblem()
                ? !item.approaches.isEmpty() || !item.submissions.isEmpty()
                : !item.isQuestion() || !item.notes.isBlank() || !item.answers().isEmpty();
    }

    private void store(OldItem item, String rating, Instant ended) {
        String cause = round.id() + "/" + item.index();
        Duration spent = Duration.ofMinutes(Math.clamp(item.used().toMinutes(), 1, MINUTES_MAX));
        ObjectNode done = Json.object()
                .put("cause", cause)
                .put("exercise", item.exercise().text())
                .put("rating", rating)
                .put("reason", "")
                .put("spent", spent.toMillis())
                .put("at", ended.toEpochMilli());
        boolean isStored = journal.entries(KIND, cause).reversed().stream()
                .limit(1)
                .anyMatch(latest -> latest.body().toString().equals(done.toString()));
        if (!isStored) {
            journal.append(KIND, cause, done, ended);
        }
    }
}
