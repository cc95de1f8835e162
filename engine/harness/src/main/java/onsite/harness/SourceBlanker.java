package onsite.harness;

/// Blanks out the comments and literals in source code, so that a regex search finds only real declarations, not those
/// in a template's comment.
///
/// Preserves character offsets and line numbers. An unterminated literal or comment ends where the compiler would end
/// it: at the end of the line, or of the file.
public final class SourceBlanker {
    private final String source;
    private final String severalLines;
    private final boolean escapes;

    /// @param severalLines the delimiter of multiline literals
    /// @param escapes whether backslash escapes apply in them
    private SourceBlanker(String source, String severalLines, boolean escapes) {
        this.source = source;
        this.severalLines = severalLines;
        this.escapes = escapes;
    }

    /// Blanks Java source, including text blocks.
    public static String java(String source) {
        return new SourceBlanker(source, "\"\"\"", true).blanked();
    }

    /// Blanks Go source, including raw strings.
    public static String go(String source) {
        return new SourceBlanker(source, "`", false).blanked();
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
        if (source.startsWith("//", at)) {
            return endOfLine(at);
        }
        if (source.startsWith("/*", at)) {
            int close = source.indexOf("*/", at + 2);
            return close < 0 ? source.length() : close + 2;
        }
        if (source.startsWith(severalLines, at)) {
            return endOfSeveralLines(at + severalLines.length());
        }
        char first = source.charAt(at);
        return first == '"' || first == '\'' ? endOfLiteral(first, at + 1) : at;
    }

    private int endOfLine(int from) {
        int at = from;
        while (at < source.length() && !isLineEnd(at)) {
            at++;
        }
        return at;
    }

    private int endOfSeveralLines(int from) {
        for (int at = from; at < source.length(); at++) {
            if (source.startsWith(severalLines, at)) {
                return at + severalLines.length();
            }
            at += escapes && source.charAt(at) == '\\' ? 1 : 0;
        }
        return source.length();
    }

    private int endOfLiteral(char close, int from) {
        for (int at = from; at < source.length(); at++) {
            if (isLineEnd(at)) {
                return at;
            }
            if (source.charAt(at) == close) {
                return at + 1;
            }
            boolean escape = source.charAt(at) == '\\';
            at += escape && at + 1 < source.length() && !isLineEnd(at + 1) ? 1 : 0;
        }
        return source.length();
    }

    private boolean isLineEnd(int at) {
        return source.charAt(at) == '\n' || source.charAt(at) == '\r';
    }
}
