package onsite.app.exercises.assisted;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
/// The kind of journal entry that holds an assisted round.

public final class AssistedEntries {
    /// A step of an assisted round.
    public static final JournalEntryKind<JournalEntryKind.Fields> KIND =
            JournalEntryKind.of("assisted", JournalEntryKind.Fields.class, Trait.COUNTED_BY_ID);

    private AssistedEntries() {}
}
