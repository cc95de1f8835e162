package onsite.app.career.offers;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
/// The kinds of journal entries about pay.

public final class OfferEntries {
    public static final JournalEntryKind<JournalEntryKind.Fields> OFFER =
            JournalEntryKind.of("offer", JournalEntryKind.Fields.class, Trait.WRITTEN);

    /// A salary report that the person entered.
    public static final JournalEntryKind<JournalEntryKind.Fields> DATA_POINT =
            JournalEntryKind.of("data-point", JournalEntryKind.Fields.class, Trait.WRITTEN, Trait.COUNTED_BY_ID);

    /// The person's offer preferences: weights, exchange rates, goal and minimum.
    public static final JournalEntryKind<JournalEntryKind.Fields> WISHES =
            JournalEntryKind.of("wishes", JournalEntryKind.Fields.class, Trait.WRITTEN, Trait.COUNTED_BY_ID);

    private OfferEntries() {}
}
