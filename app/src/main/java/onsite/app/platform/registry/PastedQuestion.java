package onsite.app.platform.registry;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.store.erasure.Erasable;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.text.HumanFormat;

/// A question that the candidate brought from elsewhere.
///
/// @param text one paragraph, as plain text
public record PastedQuestion(Kind kind, String text) implements Erasable.Named {
    /// Keyed by the slug of its exercise.
    public static final JournalEntryKind<PastedQuestion> KIND =
            JournalEntryKind.of("pasted-question", PastedQuestion.class, Trait.WRITTEN, Trait.COUNTED_BY_ID);

    public static final int TEXT_MAX = 1_000;
    public static final int COUNT_MAX = 200;

    /// How many lines of a résumé one round digs into.
    public static final int LINES_PER_ROUND_MAX = 3;

    public enum Kind implements KebabCaseEnum {
        /// A behavioral question that asks for a story.
        STORY,
        /// A behavioral question that asks for an opinion or a motive.
        OPINION,
        /// A claim from the candidate's résumé.
        RESUME_LINE
    }

    public PastedQuestion {
        if (text.isBlank() || text.length() > TEXT_MAX) {
            throw new IllegalArgumentException("a pasted question needs a text of at most " + TEXT_MAX + " characters");
        }
    }

    /// Its start, for lists.
    @Override
    public String name() {
        return (kind == Kind.RESUME_LINE ? Erasable.RESUME_PREFIX : "") + HumanFormat.truncate(text, 70);
    }
}
