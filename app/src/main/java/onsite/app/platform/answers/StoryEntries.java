package onsite.app.platform.answers;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.career.story.Story;

/// The kind of journal entry that holds a story.
public final class StoryEntries {
    public static final JournalEntryKind<Story> KIND = JournalEntryKind.of("story", Story.class, Trait.WRITTEN);

    private StoryEntries() {}
}
