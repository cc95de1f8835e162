package onsite.app.platform.rounds;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.erasure.SpeechEraser;

/// Stores a person's speech transcripts. A microphone may pick up private speech, so these and their debriefs are
/// physically erased: only the newest row for an id stays. An import doesn't bring a deleted transcript back.
public final class TranscriptStore {
    /// Speech transcripts, keyed by subject and start time.
    public static final JournalEntryKind<Transcript> KIND =
            JournalEntryKind.of("transcript", Transcript.class, Trait.HOLDS_SPEECH);

    private final Store store;
    private final Journal journal;
    private final JournalEntries<Transcript> entries;

    public TranscriptStore(Journal journal) {
        this.store = journal.store();
        this.journal = journal;
        this.entries = journal.entries(KIND);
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
            return SpeechEraser.eraseReplaced(handle, journal.person(), KIND.word());
        });
    }

    public void delete(String subject, Instant began, Instant at) {
        store.write(journal.person(), handle -> {
            entries.remove(id(subject, began), at);
            return SpeechEraser.eraseReplaced(handle, journal.person(), KIND.word());
        });
    }

    private static String id(String subject, Instant began) {
        return subject + "/" + began.toEpochMilli();
    }

    /// The sequence number of the latest deletion, or 0.
    public long newestDeletion() {
        String query = "select coalesce(max(n), 0) from entries where person = ? and kind = ? and body is null";
        return journal.store().number(query, journal.person().n(), KIND.word());
    }
}
