package onsite.app.exercises.incident;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.incident.shift.ShiftEvent;

/// The kind of journal entry that holds a drill.
public final class ShiftEntries {
    /// A drill or a capacity exercise.
    public static final JournalEntryKind<ShiftEvent> KIND =
            JournalEntryKind.of("shift", ShiftEvent.class, Trait.COUNTED_BY_ID);

    private ShiftEntries() {}
}
