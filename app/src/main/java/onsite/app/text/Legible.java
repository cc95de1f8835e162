package onsite.app.text;

/// What a submission says or answers, as a page may show it: characters that would turn the
/// direction of what stands beside them, or that nobody sees, become a replacement character.
public final class Legible {
    private static final int REPLACEMENT = 0xFFFD;
    private static final int QUOTED_MAX = 60;

    private Legible() {}

    /// The same text; ends of lines and tabs stay.
    public static String of(String text) {
        int[] points = text.codePoints()
                .map(point -> isShown(point) ? point : REPLACEMENT)
                .toArray();
        return new String(points, 0, points.length);
    }

    /// A value to quote in a sentence: one line of at most 60 characters, in quotation marks if
    /// it's text.
    public static String quoted(Object value) {
        String text = Text.cut(String.valueOf(value), QUOTED_MAX);
        return value instanceof String ? '"' + text + '"' : text;
    }

    private static boolean isShown(int point) {
        return point == '\n' || point == '\r' || point == '\t' || !Text.isControl(point);
    }
}
