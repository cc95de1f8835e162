package onsite.app.exercises.codereview;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
/// The kind of journal entry that holds a code review.

public final class ReviewEntries {
    public static final JournalEntryKind<JournalEntryKind.Fields> KIND =
            JournalEntryKind.of("code-review", JournalEntryKind.Fields.class, Trait.COUNTED_BY_ID);

    private ReviewEntries() {}
}
