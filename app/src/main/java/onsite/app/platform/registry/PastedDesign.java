package onsite.app.platform.registry;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.store.erasure.Erasable;
import onsite.systemdesign.DesignBrief;

/// A system design question that the candidate brought from elsewhere.
///
/// @param proposedBy the model that proposed the facts; empty if none did
public record PastedDesign(DesignBrief brief, String proposedBy) implements Erasable.Named {
    /// Keyed by the slug of its exercise.
    public static final JournalEntryKind<PastedDesign> KIND =
            JournalEntryKind.of("pasted-design", PastedDesign.class, Trait.WRITTEN, Trait.COUNTED_BY_ID);

    public static final int COUNT_MAX = 100;

    /// Its start, for lists.
    @Override
    public String name() {
        return brief.title();
    }
}
