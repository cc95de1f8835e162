package onsite.app.platform.store;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/// Stores a person's speech transcripts. A microphone may pick up private speech, so these and their readings are
/// physically erased: only the newest row for an id stays. An import doesn't bring a deleted transcript back.
public final class TranscriptStore {
    private final Store store;
    private final Journal journal;
    private final JournalEntries<Transcript> entries;

    TranscriptStore(Store store, Journal journal) {
        this.store = store;
        this.journal = journal;
        this.entries = journal.entries(JournalEntryKind.TRANSCRIPT);
    }

    /// @param subject what it's about, such as the id of a round
    public record Of(String subject, Transcript transcript) {}

    /// The oldest first.
    public List<Transcript> of(String subject) {
        return entries.rows("and id like :ids order by id", Map.of("ids", subject + "/%")).stream()
                .flatMap(row -> row.body().stream())
                .toList();
    }

    public List<Of> all() {
        return entries.current().stream()
                .map(entry -> new Of(entry.id().replaceFirst("/\\d+$", ""), entry.body()))
                .toList();
    }

    /// Adds a transcript, or replaces the one that began at the same time, unless that was deleted.
    public void put(String subject, Transcript transcript, Instant at) {
        String id = id(subject, transcript.began());
        store.write(journal.person(), handle -> {
            if (entries.rows("and id = :id", Map.of("id", id)).stream()
                    .map(JournalEntries.Row::body)
                    .allMatch(Optional::isPresent)) {
                entries.append(id, transcript, at);
            }
            return eraseReplaced(handle, journal.person(), JournalEntryKind.TRANSCRIPT.word());
        });
    }

    public void delete(String subject, Instant began, Instant at) {
        store.write(journal.person(), handle -> {
            entries.remove(id(subject, began), at);
            return eraseReplaced(handle, journal.person(), JournalEntryKind.TRANSCRIPT.word());
        });
    }

    private static String id(String subject, Instant began) {
        return subject + "/" + began.toEpochMilli();
    }

    /// Whether entries of this kind may hold speech, so that only the newest row for an id stays.
    static boolean holdsSpeech(String kind) {
        return kind.equals(JournalEntryKind.TRANSCRIPT.word()) || kind.equals(JournalEntryKind.READING.word());
    }

    static int eraseReplaced(Handle handle, PersonId person, String kind) {
        return handle.createUpdate("delete from entries where person = :person and kind = :kind and exists"
                        + " (select 1 from entries later where later.person = :person"
                        + " and later.kind = :kind and later.id = entries.id"
                        + " and later.at > entries.at)")
                .bind("person", person.n())
                .bind("kind", kind)
                .execute();
    }
}
