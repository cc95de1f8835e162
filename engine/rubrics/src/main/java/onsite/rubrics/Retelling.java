package onsite.rubrics;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.exercise.text.HumanFormat;

/// Detects a story that's told again in mostly the same words. It compares three-word phrases, so two stories about one
/// project can share their vocabulary and their opening. It misses a story that's reworded throughout.
public final class Retelling {
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

    /// A shorter message is a reply that can fit several stories.
    private static final int PHRASES_MIN = 30;

    private static final double SHARED_MIN = 0.6;

    private static final int OPENING_MAX = 60;

    private Retelling() {}

    /// The first whole words of a story, to name it by.
    public static String opening(String story) {
        return HumanFormat.truncate(story, OPENING_MAX).replaceFirst("\\s+\\S*…$", "…");
    }

    /// Whether most of a message is already in the earlier ones.
    public static boolean repeats(String message, List<String> earlier) {
        Set<String> own = phrases(message);
        Set<String> told = phrases(String.join(" ", earlier));
        return own.size() >= PHRASES_MIN && own.stream().filter(told::contains).count() >= SHARED_MIN * own.size();
    }

    private static Set<String> phrases(String text) {
        List<String> words = WORD.matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .toList();
        return IntStream.rangeClosed(3, words.size())
                .mapToObj(end -> String.join(" ", words.subList(end - 3, end)))
                .collect(Collectors.toSet());
    }
}
