package onsite.labs.program;

import java.util.List;
import onsite.exercise.Language;

/// Blanks out comments and string literals, so that pattern searches see only code.
final class CommentBlanker {
    private record Kind(String open, String close, boolean escapes) {}

    private static final List<Kind> PYTHON = List.of(
            new Kind("#", "\n", false),
            new Kind("\"\"\"", "\"\"\"", true),
            new Kind("'''", "'''", true),
            new Kind("\"", "\"", true),
            new Kind("'", "'", true));
    private static final List<Kind> JAVA_AND_GO = List.of(
            new Kind("//", "\n", false),
            new Kind("/*", "*/", false),
            new Kind("\"\"\"", "\"\"\"", true),
            new Kind("`", "`", false),
            new Kind("\"", "\"", true),
            new Kind("'", "'", true));

    private CommentBlanker() {}

    /// Replaces comments and strings with spaces, preserving all offsets.
    static String blanked(String text, Language language) {
        List<Kind> kinds = language == Language.PYTHON ? PYTHON : JAVA_AND_GO;
        char[] bare = text.toCharArray();
        int at = 0;
        while (at < bare.length) {
            int end = end(text, at, kinds);
            for (int i = at; i < end; i++) {
                bare[i] = bare[i] == '\n' ? '\n' : ' ';
            }
            at = Math.max(end, at + 1);
        }
        return new String(bare);
    }

    /// Returns the end of the comment or string that starts here; `start` if none does.
    private static int end(String text, int start, List<Kind> kinds) {
        for (Kind kind : kinds) {
            if (text.startsWith(kind.open, start)) {
                int at = start + kind.open.length();
                while (at < text.length() && !text.startsWith(kind.close, at)) {
                    at += kind.escapes && text.charAt(at) == '\\' ? 2 : 1;
                }
                return Math.min(text.length(), at + kind.close.length());
            }
        }
        return start;
    }
}
