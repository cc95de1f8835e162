package onsite.exercise.text;

/// Counts the edits that turn one text into another. Compares UTF-16 characters, case included, in time proportional
/// to the product of the lengths.
public final class EditDistance {
    private EditDistance() {}

    /// The Levenshtein distance: an edit inserts, deletes or replaces one character.
    public static int levenshtein(String from, String to) {
        return distance(from, to, false);
    }

    /// The optimal string alignment distance: like [#levenshtein], but swapping two adjacent characters is one edit,
    /// too. No character is edited twice, so `ca` is three edits from `abc`.
    public static int withSwaps(String from, String to) {
        return distance(from, to, true);
    }

    /// Whether they differ by at most one wrong, missing or extra character, or by one swap.
    public static boolean isWithinOneTypo(String one, String other) {
        return Math.abs(one.length() - other.length()) <= 1 && withSwaps(one, other) <= 1;
    }

    /// Whether they differ only in the order of two adjacent characters.
    public static boolean isOneSwap(String one, String other) {
        return isWithinOneTypo(one, other) && levenshtein(one, other) == 2;
    }

    /// The Wagner–Fischer algorithm, keeping only the last three rows.
    private static int distance(String from, String to, boolean allowsSwaps) {
        int[] twoAbove = new int[to.length() + 1];
        int[] above = new int[to.length() + 1];
        int[] row = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            int[] spare = twoAbove;
            twoAbove = above;
            above = row;
            row = spare;
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = above[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(replaced, 1 + Math.min(above[j], row[j - 1]));
                if (allowsSwaps && endInSwap(from, i, to, j)) {
                    row[j] = Math.min(row[j], twoAbove[j - 2] + 1);
                }
            }
        }
        return row[to.length()];
    }

    /// Whether the prefixes of these lengths end in the same two characters, in opposite order.
    private static boolean endInSwap(String from, int i, String to, int j) {
        return i > 1 && j > 1 && from.charAt(i - 1) == to.charAt(j - 2) && from.charAt(i - 2) == to.charAt(j - 1);
    }
}
