package onsite.app.platform.registry;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
/// The candidate's own note on an exercise.

public record ExerciseNote(String markdown) {
    /// Keyed by the exercise's id, like stars.
    public static final JournalEntryKind<ExerciseNote> KIND =
            JournalEntryKind.of("note", ExerciseNote.class, Trait.WRITTEN, Trait.COUNTED_BY_ID);

    public static final JournalEntryKind<JournalEntryKind.Text> STAR =
            JournalEntryKind.of("star", JournalEntryKind.Text.class, Trait.LATEST_WINS, Trait.COUNTED_BY_ID);

    public static final int CHARACTERS_MAX = 20_000;

    public ExerciseNote {
        if (markdown.length() > CHARACTERS_MAX) {
            throw new IllegalArgumentException("a note can have at most " + CHARACTERS_MAX + " characters");
        }
    }
}
