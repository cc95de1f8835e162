package onsite.app.study.lists;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.text.EditDistance;

/// Suggests spelling corrections, using the exercises' text as its dictionary.
final class SpellingCorrector {
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");
    private static final int LETTERS_MIN = 3;
    private static final int LETTERS_FOR_TWO_SLIPS = 7;
    private static final int LETTERS_FOR_ANY_SLIP = 6;
    private static final int WORDS_MAX = 8;
    private static final int GUESSES_MAX = 6;

    /// How often each word occurs.
    private final Map<String, Long> counts;

    SpellingCorrector(Stream<String> texts) {
        counts = texts.flatMap(SpellingCorrector::words)
                .collect(Collectors.groupingBy(word -> word, Collectors.counting()));
    }

    private static Stream<String> words(String text) {
        return WORD.matcher(text.toLowerCase(Locale.ROOT)).results().map(MatchResult::group);
    }

    /// Candidate corrections, likeliest first: every unknown word corrected, then one word changed at a time,
    /// because a typo can also spell another word.
    List<String> guesses(String text) {
        List<String> typed = words(text).limit(WORDS_MAX).toList();
        List<String> likeliest = typed.stream()
                .map(word -> isKnown(word) ? word : near(word).findFirst().orElse(word))
                .toList();
        var guesses = new LinkedHashSet<String>();
        guesses.add(String.join(" ", likeliest));
        for (int i = 0; i < typed.size(); i++) {
            var changed = new ArrayList<>(likeliest);
            for (String other : near(typed.get(i)).limit(2).toList()) {
                changed.set(i, other);
                guesses.add(String.join(" ", changed));
            }
        }
        guesses.remove(String.join(" ", typed));
        return guesses.stream().limit(GUESSES_MAX).toList();
    }

    /// Whether a guess leaves alone what may be a real word. The exercises use only a small part of English, and one
    /// edit turns most short words into others: `vim` isn't a typo of `him`.
    boolean onlyFixesTypos(String text, String guess) {
        List<String> typed = words(text).toList();
        List<String> guessed = words(guess).toList();
        return IntStream.range(0, guessed.size())
                .allMatch(i -> typed.get(i).equals(guessed.get(i)) || isTypo(typed.get(i), guessed.get(i)));
    }

    private boolean isTypo(String typed, String meant) {
        boolean hasSameLetters = typed.chars()
                .boxed()
                .collect(Collectors.toSet())
                .equals(meant.chars().boxed().collect(Collectors.toSet()));
        boolean isLong =
                Math.max(typed.length(), meant.length()) >= LETTERS_FOR_ANY_SLIP && typed.charAt(0) == meant.charAt(0);
        return !isKnown(typed) && (hasSameLetters || isLong);
    }

    private boolean isKnown(String word) {
        return counts.keySet().stream().anyMatch(known -> known.startsWith(word));
    }

    /// The words with the fewest edits, the most common first. Numbers are never corrected.
    private Stream<String> near(String word) {
        if (word.length() < LETTERS_MIN || word.chars().anyMatch(Character::isDigit)) {
            return Stream.empty();
        }
        List<String> near = within(1, word);
        if (near.isEmpty() && word.length() >= LETTERS_FOR_TWO_SLIPS) {
            near = within(2, word);
        }
        return near.stream()
                .sorted(Comparator.comparingLong((String known) -> -counts.getOrDefault(known, 0L))
                        .thenComparing(Comparator.naturalOrder()));
    }

    private List<String> within(int slipsMax, String word) {
        return counts.keySet().stream()
                .filter(known -> known.length() >= LETTERS_MIN && !known.equals(word))
                .filter(known -> Math.abs(known.length() - word.length()) <= slipsMax)
                .filter(known -> EditDistance.withSwaps(word, known) <= slipsMax)
                .toList();
    }
}
