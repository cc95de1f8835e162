package onsite.app.exercises.systemdesign;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.systemdesign.session.DesignEvent;

/// The kind of journal entry that holds a design interview.
public final class DesignEntries {
    public static final JournalEntryKind<DesignEvent> KIND =
            JournalEntryKind.of("design-interview", DesignEvent.class, Trait.COUNTED_BY_ID);

    private DesignEntries() {}
}
