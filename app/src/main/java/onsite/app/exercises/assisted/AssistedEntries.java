package onsite.app.exercises.assisted;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.codebase.assisted.round.AssistedEvent;

/// The kind of journal entry that holds an assisted round.
public final class AssistedEntries {
    /// A step of an assisted round.
    public static final JournalEntryKind<AssistedEvent> KIND =
            JournalEntryKind.of("assisted", AssistedEvent.class, Trait.COUNTED_BY_ID);

    private AssistedEntries() {}
}
