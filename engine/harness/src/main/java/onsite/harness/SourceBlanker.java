package onsite.harness;

import java.util.List;

/// Blanks out the comments and literals in source code, so that a regex search finds only real declarations, not those
/// in a template's comment.
///
/// Preserves character offsets and line numbers. An unterminated comment or literal ends with its line if it can't span
/// lines, and otherwise with the file.
public final class SourceBlanker {
    /// One kind of comment or literal.
    ///
    /// @param escapes whether a backslash escapes the next character
    private record Delimiters(String open, String close, boolean escapes, boolean spansLines) {
        static Delimiters lineComment(String open) {
            return new Delimiters(open, "\n", false, false);
        }

        static Delimiters singleLine(String quote) {
            return new Delimiters(quote, quote, true, false);
        }

        static Delimiters multiline(String quote) {
            return new Delimiters(quote, quote, true, true);
        }

        static Delimiters raw(String open, String close) {
            return new Delimiters(open, close, false, true);
        }
    }

    private static final List<Delimiters> JAVA = List.of(
            Delimiters.lineComment("//"),
            Delimiters.raw("/*", "*/"),
            Delimiters.multiline("\"\"\""),
            Delimiters.singleLine("\""),
            Delimiters.singleLine("'"));
    private static final List<Delimiters> GO = List.of(
            Delimiters.lineComment("//"),
            Delimiters.raw("/*", "*/"),
            Delimiters.raw("`", "`"),
            Delimiters.singleLine("\""),
            Delimiters.singleLine("'"));

    /// Any string can span lines: after a backslash, or inside an f-string's braces.
    private static final List<Delimiters> PYTHON = List.of(
            Delimiters.lineComment("#"),
            Delimiters.multiline("\"\"\""),
            Delimiters.multiline("'''"),
            Delimiters.multiline("\""),
            Delimiters.multiline("'"));

    private final String source;
    private final List<Delimiters> syntax;

    /// @param syntax the first one that matches applies
    private SourceBlanker(String source, List<Delimiters> syntax) {
        this.source = source;
        this.syntax = syntax;
    }

    /// Blanks Java source, including text blocks.
    public static String java(String source) {
        return new SourceBlanker(source, JAVA).blanked();
    }

    /// Blanks Go source, including raw strings.
    public static String go(String source) {
        return new SourceBlanker(source, GO).blanked();
    }

    /// Blanks Python source, including docstrings.
    public static String python(String source) {
        return new SourceBlanker(source, PYTHON).blanked();
    }

    private String blanked() {
        var bare = new StringBuilder(source);
        int at = 0;
        while (at < bare.length()) {
            int end = endOfAside(at);
            for (int i = at; i < end; i++) {
                if (!isLineEnd(i)) {
                    bare.setCharAt(i, ' ');
                }
            }
            at = Math.max(at + 1, end);
        }
        return bare.toString();
    }

    /// Finds the end of the comment or literal that starts here.
    ///
    /// @return `at` if none does
    private int endOfAside(int at) {
        for (Delimiters kind : syntax) {
            if (source.startsWith(kind.open(), at)) {
                return endOf(kind, at + kind.open().length());
            }
        }
        return at;
    }

    private int endOf(Delimiters kind, int from) {
        int at = from;
        while (at < source.length() && (kind.spansLines() || !isLineEnd(at))) {
            if (source.startsWith(kind.close(), at)) {
                return at + kind.close().length();
            }
            at += kind.escapes() && isEscape(at) ? 2 : 1;
        }
        return at;
    }

    private boolean isEscape(int at) {
        return source.charAt(at) == '\\' && at + 1 < source.length() && !isLineEnd(at + 1);
    }

    private boolean isLineEnd(int at) {
        return source.charAt(at) == '\n' || source.charAt(at) == '\r';
    }
}
