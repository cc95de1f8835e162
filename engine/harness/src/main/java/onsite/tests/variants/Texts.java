package onsite.tests.variants;

import java.util.List;
import java.util.stream.IntStream;

/// Variants of a string input with the same characters and length: long repeats, and repeats with a late mismatch.
final class Texts {
    private Texts() {}

    static List<Variant<String>> all() {
        return List.of(
                new Variant<>("one letter, another at the end", Texts::lateMismatch),
                new Variant<>("half one letter, half another", Texts::halves),
                new Variant<>("one letter, another in the middle", Texts::middleMismatch),
                new Variant<>("two letters alternate", Texts::alternating),
                new Variant<>("one letter, another at the start", Texts::earlyMismatch),
                new Variant<>("a long part repeats with one mistake", Texts::nearlyPeriodic),
                new Variant<>("one letter", text -> often(text).repeat(text.length())));
    }

    /// The most frequent letter.
    private static String often(String text) {
        return letters(text)[0];
    }

    /// The two most frequent letters.
    static String[] letters(String text) {
        if (text.isEmpty()) {
            throw new Variant.Misfit("an empty string has no letters");
        }
        int[] counts = new int[Character.MAX_VALUE + 1];
        text.chars().forEach(letter -> counts[letter]++);
        int first = text.charAt(0);
        for (int letter = 0; letter < counts.length; letter++) {
            first = counts[letter] > counts[first] ? letter : first;
        }
        int second = -1;
        for (int letter = 0; letter < counts.length; letter++) {
            if (letter != first && counts[letter] > 0 && (second < 0 || counts[letter] > counts[second])) {
                second = letter;
            }
        }
        return new String[] {String.valueOf((char) first), String.valueOf((char) (second < 0 ? first : second))};
    }

    private static String lateMismatch(String text) {
        String[] letters = letters(text);
        return letters[0].repeat(text.length() - 1) + letters[1];
    }

    private static String earlyMismatch(String text) {
        String[] letters = letters(text);
        return letters[1] + letters[0].repeat(text.length() - 1);
    }

    private static String middleMismatch(String text) {
        String[] letters = letters(text);
        int half = text.length() / 2;
        return letters[0].repeat(half) + letters[1] + letters[0].repeat(text.length() - half - 1);
    }

    private static String halves(String text) {
        String[] letters = letters(text);
        int half = text.length() / 2;
        return letters[0].repeat(half) + letters[1].repeat(text.length() - half);
    }

    private static String alternating(String text) {
        String[] letters = letters(text);
        return (letters[0] + letters[1]).repeat((text.length() + 1) / 2).substring(0, text.length());
    }

    private static String nearlyPeriodic(String text) {
        int period = Math.max(1, (int) Math.sqrt(text.length()));
        var periodic = new StringBuilder(text.length());
        IntStream.range(0, text.length()).forEach(i -> periodic.append(text.charAt(i % period)));
        periodic.setCharAt(text.length() * 3 / 4, letters(text)[0].charAt(0));
        return periodic.toString();
    }
}
