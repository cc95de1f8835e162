package onsite.app.group.sharing;

import io.javalin.http.Context;
import java.util.Locale;
import java.util.Optional;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.Role;

/// A teacher's comment on a member's work, or the member's reply. It's plain text.
///
/// @param author their name at the time
/// @param authorId their [Member#id]
/// @param file empty if it's about the work as a whole
/// @param line 1-based; 0 without a file
public record Comment(String author, String authorId, boolean byTeacher, String file, int line, String text) {
    public static final int CHARACTERS_MAX = 10_000;

    /// Keyed by `WORK/ID`, so erasing the work erases its comments. One comment to several members has one `ID`.
    public static final JournalEntryKind<Comment> KIND =
            JournalEntryKind.of(LinkedKind.COMMENT.word(), Comment.class, Trait.WRITTEN, Trait.COUNTED_BY_ID);

    public Comment {
        if (text.isBlank() || text.length() > CHARACTERS_MAX) {
            throw new IllegalArgumentException("a comment must have 1 to " + CHARACTERS_MAX + " characters");
        }
        if (line < 0 || file.isEmpty() != (line == 0)) {
            throw new IllegalArgumentException("a comment needs both a file and a line, or neither");
        }
    }

    /// The `ID` in an entry's key.
    static String id(String key) {
        return key.substring(key.indexOf('/') + 1);
    }

    public static Comment by(Member author, String file, int line, String text) {
        return new Comment(author.name(), author.id(), author.role().includes(Role.TEACHER), file, line, text);
    }

    /// The field `text` of a form.
    public static String typed(Context context) {
        return FormParams.field(context, "text").replace("\r\n", "\n");
    }

    /// Why a text can't be a comment, as a sentence; empty if it can.
    public static Optional<String> complaint(String text) {
        if (text.isBlank()) {
            return Optional.of("Write your comment first.");
        }
        if (text.length() > CHARACTERS_MAX) {
            return Optional.of(String.format(Locale.US, "A comment can have up to %,d characters.", CHARACTERS_MAX));
        }
        return Optional.empty();
    }
}
