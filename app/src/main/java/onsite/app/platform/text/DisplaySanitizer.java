package onsite.app.platform.text;

/// Sanitizes untrusted text, such as a submission's output, for display: replaces control and bidi characters with
/// U+FFFD.
public final class DisplaySanitizer {
    private static final int REPLACEMENT = 0xFFFD;
    private static final int QUOTED_MAX = 60;

    private DisplaySanitizer() {}

    /// Keeps line breaks and tabs.
    public static String of(String text) {
        int[] points = text.codePoints()
                .map(point -> isShown(point) ? point : REPLACEMENT)
                .toArray();
        return new String(points, 0, points.length);
    }

    /// A value to quote in a sentence: one line of at most 60 characters, in quotation marks if
    /// it's text.
    public static String quoted(Object value) {
        String text = TextLayout.cut(String.valueOf(value), QUOTED_MAX);
        return value instanceof String ? '"' + text + '"' : text;
    }

    private static boolean isShown(int point) {
        return point == '\n' || point == '\r' || point == '\t' || !TextLayout.isControl(point);
    }
}
