package onsite.app.platform.store.erasure;

import java.time.Instant;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntryKind;

/// Deletes and restores a type of [Erasable] thing. By default, the thing is one entry.
public interface Tombstones {
    default void delete(Journal journal, Erasable thing, Instant now) {
        journal.entries(JournalEntryKind.named(thing.type().kind())).remove(thing.id(), now);
    }

    /// @return false, and restores nothing, if there's no room for it
    default boolean restore(Journal journal, Erasable thing, Instant now) {
        journal.entries(JournalEntryKind.named(thing.type().kind())).restore(thing.id(), now);
        return true;
    }
}
