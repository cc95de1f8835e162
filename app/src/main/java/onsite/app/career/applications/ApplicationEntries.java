package onsite.app.career.applications;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
/// The kinds of journal entries that emails and the day of an interview use.

public final class ApplicationEntries {
    /// The person's email signature.
    public static final JournalEntryKind<JournalEntryKind.Text> SIGNATURE =
            JournalEntryKind.of("signature", JournalEntryKind.Text.class, Trait.WRITTEN, Trait.COUNTED_BY_ID);

    /// The person's list of things that went well.
    public static final JournalEntryKind<JournalEntryKind.Text> WIN =
            JournalEntryKind.of("win", JournalEntryKind.Text.class, Trait.WRITTEN);

    private ApplicationEntries() {}
}
