package onsite.app.platform.problemlists;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A text or snippet with the search terms highlighted.
///
/// @param pieces in order; concatenated, they form the text
public record SearchExcerpt(List<Piece> pieces) {
    static final SearchExcerpt NONE = new SearchExcerpt(List.of());
    private static final int BEFORE = 48;
    private static final int LENGTH = 140;

    public record Piece(String text, boolean found) {}

    public SearchExcerpt {
        pieces = List.copyOf(pieces);
    }

    /// Without highlights.
    public static SearchExcerpt plain(String text) {
        return whole(text, List.of());
    }

    public boolean isEmpty() {
        return pieces.isEmpty();
    }

    /// The whole text, with every occurrence highlighted.
    ///
    /// @param words in lowercase
    static SearchExcerpt whole(String text, List<String> words) {
        String lower = lower(text);
        var found = new boolean[text.length()];
        for (String word : words) {
            for (int at = lower.indexOf(word); at >= 0; at = lower.indexOf(word, at + 1)) {
                Arrays.fill(found, at, at + word.length(), true);
            }
        }
        return marked(text, found);
    }

    /// A snippet of about one line around the first term, with every word-prefix match highlighted.
    ///
    /// @param words in lowercase; the first must be a prefix of a word in the text
    static SearchExcerpt around(String text, List<String> words) {
        int first = Math.max(0, beginning(lower(text), words.getFirst(), 0));
        int space = text.indexOf(' ', Math.max(0, first - BEFORE));
        int from = first <= BEFORE ? 0 : space < 0 || space >= first ? first : space + 1;
        int to = from + LENGTH >= text.length() ? text.length() : text.lastIndexOf(' ', from + LENGTH);
        if (to <= first) {
            to = Math.min(text.length(), first + LENGTH);
        }
        String part = (from > 0 ? "… " : "") + text.substring(from, to) + (to < text.length() ? " …" : "");
        String lower = lower(part);
        var found = new boolean[part.length()];
        for (String word : words) {
            for (int at = beginning(lower, word, 0); at >= 0; at = beginning(lower, word, at + 1)) {
                Arrays.fill(found, at, at + word.length(), true);
            }
        }
        return marked(part, found);
    }

    /// Lowercases character by character, so that indices stay the same.
    static String lower(String text) {
        var lower = new StringBuilder(text);
        for (int i = 0; i < text.length(); i++) {
            lower.setCharAt(i, Character.toLowerCase(text.charAt(i)));
        }
        return lower.toString();
    }

    /// The first index at or after `from` where a word of the text starts with `word`; negative if there's none.
    static int beginning(String text, String word, int from) {
        for (int at = text.indexOf(word, from); at >= 0; at = text.indexOf(word, at + 1)) {
            if (at == 0 || !Character.isLetterOrDigit(text.charAt(at - 1))) {
                return at;
            }
        }
        return -1;
    }

    private static SearchExcerpt marked(String text, boolean[] found) {
        List<Piece> pieces = new ArrayList<>();
        int from = 0;
        for (int i = 1; i <= text.length(); i++) {
            if (i == text.length() || found[i] != found[from]) {
                pieces.add(new Piece(text.substring(from, i), found[from]));
                from = i;
            }
        }
        return new SearchExcerpt(pieces);
    }
}
