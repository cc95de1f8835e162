package onsite.app.platform.store.erasure;

import java.time.Instant;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.export.ImportLog;
import onsite.exercise.KebabCaseEnum;

/// Something that a person wrote or brought. They can move it to the [Trash], and have [ErasureLog] erase it.
///
/// @param id for code, a note or a conversation, that of the exercise; empty if a person has only one of its type
/// @param name empty if the type and the id say it all
/// @param deleted whether it's in the Trash
/// @param at when it last changed; for an import, when it ran
public record Erasable(Type type, String id, String name, boolean deleted, Instant at) {
    /// The id in the name of the draft of something that was never saved.
    public static final String NEW = "new";

    /// Stands in for the name of a pasted question that was erased.
    public static final String ERASED_QUESTION = "A question that you erased";

    /// Begins the name of a line from a résumé.
    public static final String RESUME_PREFIX = "Résumé: ";

    /// A record that works out its name.
    public interface Named {
        String name();
    }

    public enum Type implements KebabCaseEnum {
        /// A mock round or a timed session with its retries, or a whole loop.
        ROUND(LinkedKind.SESSION.word()),
        /// An exercise's submissions and drafts, apart from those of rounds.
        CODE("code"),
        CONVERSATION(LinkedKind.TUTOR.word()),
        NOTE(LinkedKind.NOTE.word()),
        /// A teacher's comment on the person's work, or their reply.
        COMMENT(LinkedKind.COMMENT.word()),
        LIST(LinkedKind.OWN_LIST.word()),
        QUESTION(LinkedKind.PASTED_QUESTION.word()),
        PROBLEM(LinkedKind.PASTED_PROBLEM.word()),
        DESIGN(LinkedKind.PASTED_DESIGN.word()),
        EXERCISE(LinkedKind.OWN_EXERCISE.word()),
        DECK(LinkedKind.CARD_DECK.word()),
        CARD(LinkedKind.OWN_CARD.word()),
        STORY(LinkedKind.STORY.word()),
        WIN(LinkedKind.WIN.word()),
        APPLICATION(LinkedKind.APPLICATION.word()),
        OFFER(LinkedKind.OFFER.word()),
        /// A salary report.
        PAY(LinkedKind.DATA_POINT.word()),
        NEGOTIATION(LinkedKind.NEGOTIATION.word()),
        PREFERENCES(LinkedKind.WISHES.word()),
        SIGNATURE(LinkedKind.SIGNATURE.word()),
        PLAN(LinkedKind.TARGET.word()),
        /// A form that wasn't saved, or a drawing outside a round. Its id is its [DraftKey#place].
        DRAFT("draft"),
        /// Only one that was undone.
        IMPORT(ImportLog.IMPORTS.word());

        private final String kind;

        Type(String kind) {
            this.kind = kind;
        }

        /// The name of the draft of its form, if it has one.
        public String draft(String id) {
            return id() + "." + id;
        }

        /// The [JournalEntryKind#word] of its entries, if it has any. Its [Erasure] is named after this.
        String kind() {
            return kind;
        }
    }
}
