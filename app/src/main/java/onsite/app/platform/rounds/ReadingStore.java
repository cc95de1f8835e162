package onsite.app.platform.rounds;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.erasure.SpeechEraser;
import onsite.rubrics.Reading;

/// The readings of one person's answers, by subject, such as `round/ID`. A reading may hold a copy of a
/// transcript, so only its newest row stays, as in [TranscriptStore].
public final class ReadingStore {
    /// What a reader made of the person's words, keyed by subject.
    public static final JournalEntryKind<Reading> KIND =
            JournalEntryKind.of("reading", Reading.class, Trait.HOLDS_SPEECH);

    private final Store store;
    private final PersonId person;
    private final JournalEntries<Reading> entries;

    public ReadingStore(Journal journal) {
        this.store = journal.store();
        person = journal.person();
        entries = journal.entries(KIND);
    }

    public Optional<Reading> find(String subject) {
        Map<String, Reading> all = entries.cached(
                "by subject",
                () -> entries.current().stream().collect(Collectors.toMap(JournalEntry::id, JournalEntry::body)));
        return Optional.ofNullable(all.get(subject));
    }

    public void put(String subject, Reading reading, Instant at) {
        store.write(person, handle -> {
            entries.put(subject, reading, at);
            return SpeechEraser.eraseReplaced(handle, person, KIND.word());
        });
    }

    /// Erases a reading's copy of a transcript, and keeps its vote.
    public void eraseSpoken(String subject, Instant at) {
        store.inTransaction(
                person,
                () -> entries.find(subject)
                        .ifPresent(stored -> put(subject, stored.body().withoutSpoken(), at)));
    }
}
