package onsite.app.exercises.incident;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
/// The kind of journal entry that holds a drill.
import onsite.incident.shift.ShiftEvent;

public final class ShiftEntries {
    /// A drill or a capacity exercise.
    public static final JournalEntryKind<ShiftEvent> KIND =
            JournalEntryKind.of("shift", ShiftEvent.class, Trait.COUNTED_BY_ID);

    private ShiftEntries() {}
}
