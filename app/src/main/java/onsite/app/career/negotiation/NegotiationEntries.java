package onsite.app.career.negotiation;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
/// The kind of journal entry that holds a practice call.

public final class NegotiationEntries {
    public static final JournalEntryKind<JournalEntryKind.Fields> KIND =
            JournalEntryKind.of("negotiation", JournalEntryKind.Fields.class, Trait.COUNTED_BY_ID);

    private NegotiationEntries() {}
}
