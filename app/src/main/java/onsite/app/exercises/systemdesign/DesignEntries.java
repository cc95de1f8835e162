package onsite.app.exercises.systemdesign;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
/// The kind of journal entry that holds a design interview.

public final class DesignEntries {
    public static final JournalEntryKind<JournalEntryKind.Fields> KIND =
            JournalEntryKind.of("design-interview", JournalEntryKind.Fields.class, Trait.COUNTED_BY_ID);

    private DesignEntries() {}
}
