package onsite.app.platform.stories;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
/// The kind of journal entry that holds a story.
import onsite.career.story.Story;

public final class StoryEntries {
    public static final JournalEntryKind<Story> KIND = JournalEntryKind.of("story", Story.class, Trait.WRITTEN);

    private StoryEntries() {}
}
