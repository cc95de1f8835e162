package onsite.migrations.advice;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.migrations.json.Database;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;

/// An entry of the kind `debrief`, without the fields that follow from these.
///
/// @param level the one that the answers fit, if it's below the role
/// @param text Markdown
/// @param weaknesses the ids of habits, the main one first
/// @param words the digest of what it's about; empty for a round
public record Debrief(
        Optional<Grade> grade,
        Level role,
        Optional<Level> level,
        String text,
        List<String> weaknesses,
        Map<String, Integer> confirmed,
        Optional<Reading.Reader> reader,
        String words) {
    private static final String KIND = "debrief";

    public void store(Journal journal, String subject, Instant at) {
        ObjectNode json = (ObjectNode) Json.write(this);
        journal.append(
                KIND,
                subject,
                json.put("counts", grade.isPresent()).put("capped", "").putNull("better"),
                at);
    }

    /// Converts the readings of stories, rehearsals and shifts, and those of rounds that got no debrief, such as one
    /// whose end was undone. A round's grade depends on more than its reading.
    public static void storeOtherReadings(Journal journal) {
        for (String subject : journal.sessions("reading").keySet()) {
            if (!subject.startsWith("review/") && journal.entries(KIND, subject).isEmpty()) {
                journal.current("reading", subject)
                        .ifPresent(entry -> Database.attempt(() -> of(subject, Json.read(entry.body(), Reading.class)))
                                .filter(debrief -> !debrief.text().isEmpty())
                                .ifPresent(debrief -> debrief.store(journal, subject, entry.at())));
            }
        }
    }

    /// As Markdown; empty if the subject has no reading.
    public static Optional<String> textOfReading(Journal journal, String subject) {
        return journal.current("reading", subject)
                .flatMap(entry -> Database.attempt(() -> of(subject, Json.read(entry.body(), Reading.class))))
                .map(Debrief::text)
                .filter(text -> !text.isEmpty());
    }

    private static Debrief of(String subject, Reading reading) {
        var advice = new Advice();
        advice.feedback(reading);
        boolean isRound = subject.startsWith("round/");
        Optional<Grade> grade = reading.vote().filter(_ -> !isRound);
        List<Weakness> found = grade.isEmpty() ? List.of() : ReadingWeaknesses.of(reading, Timeline.EMPTY);
        return new Debrief(
                grade,
                reading.level(),
                grade.flatMap(_ -> reading.lowerLevel()),
                advice.markdown(),
                Coaching.priorities(found, Optional.empty()).stream()
                        .map(Weakness::habit)
                        .toList(),
                subject.startsWith("story/") ? reading.confirmed() : Map.of(),
                reading.reader(),
                isRound ? "" : reading.digest());
    }
}
