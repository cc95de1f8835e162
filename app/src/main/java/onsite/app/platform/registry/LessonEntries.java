package onsite.app.platform.registry;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;

/// The kind of journal entry that says what a person has read.

public final class LessonEntries {
    /// A finished lesson, or a worked design that was read before its interview, keyed by the page's id.
    public static final JournalEntryKind<JournalEntryKind.Text> KIND =
            JournalEntryKind.of("lesson", JournalEntryKind.Text.class, Trait.LATEST_WINS, Trait.COUNTED_BY_ID);

    private LessonEntries() {}
}
