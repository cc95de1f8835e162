package onsite.app.career.negotiation;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
/// The kind of journal entry that holds a practice call.

public final class NegotiationEntries {
    public static final JournalEntryKind<NegotiationEvent> KIND =
            JournalEntryKind.of("negotiation", NegotiationEvent.class, Trait.COUNTED_BY_ID);

    private NegotiationEntries() {}
}
