package onsite.migrations.advice;

import java.util.List;
import onsite.migrations.advice.Timeline.Kind;

/// Some words or code from a round. An ellipsis marks each cut.
///
/// @param marked the part that matters; may be empty
public record Excerpt(Kind kind, String before, String marked, String after) {
    private static final int WORDS_MAX = 50;
    private static final int LINES_MAX = 30;

    public Excerpt(Kind kind, String text) {
        this(kind, text, "", "");
    }

    /// The beginning of an entry.
    static Excerpt of(Timeline.Entry entry) {
        return new Excerpt(
                entry.kind(), entry.kind() == Kind.WORK ? firstLines(entry.text()) : firstWords(entry.text()));
    }

    private static String firstWords(String text) {
        List<String> words = List.of(text.strip().split("(?<=\\s)(?=\\S)"));
        return words.size() <= WORDS_MAX ? text.strip() : String.join("", words.subList(0, WORDS_MAX)) + "…";
    }

    private static String firstLines(String text) {
        List<String> lines = text.stripTrailing().lines().toList();
        return String.join("\n", lines.subList(0, Math.min(LINES_MAX, lines.size())))
                + (lines.size() > LINES_MAX ? "\n…" : "");
    }
}
