package onsite.career.story;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Automatic feedback on a story.
///
/// @param shares each section's share of the length, in percent; they add up to 100, or to 0 if the story is empty
/// @param aloud how long it takes to tell at a normal pace
/// @param we each "we" in the action that hides who did the work
/// @param remarks what to fix, in section order; those about the whole story come last
public record Feedback(Map<Part, Integer> shares, Duration aloud, List<Span> we, List<Remark> remarks) {
    /// People speak 130 to 150 words a minute when they tell a story.
    static final int WORDS_PER_MINUTE = 140;

    /// How long interviewers usually listen before they interrupt.
    public static final Duration TIME = Duration.ofMinutes(2);

    private static final Duration TOO_LONG = TIME.plusSeconds(15);
    private static final Duration TOO_SHORT = Duration.ofSeconds(30);

    private static final Pattern WORD = Pattern.compile("\\S*[\\p{L}\\d]\\S*");

    /// @param part empty if it's about the whole story
    public record Remark(Optional<Part> part, String text) {}

    public Feedback {
        shares = Collections.unmodifiableMap(new EnumMap<>(shares));
        we = List.copyOf(we);
        remarks = List.copyOf(remarks);
    }

    public static Feedback of(Story story) {
        var words = new EnumMap<Part, Integer>(Part.class);
        for (Part part : Part.values()) {
            words.put(part, (int) WORD.matcher(story.part(part)).results().count());
        }
        int all = words.values().stream().mapToInt(Integer::intValue).sum();
        Duration aloud = Duration.ofSeconds(Math.round(60.0 * all / WORDS_PER_MINUTE));
        List<Span> we = TeamWords.in(story.part(Part.ACTION));
        return new Feedback(shares(words, all), aloud, we, remarks(story, words, aloud, we));
    }

    private static List<Remark> remarks(Story story, Map<Part, Integer> words, Duration aloud, List<Span> we) {
        List<Remark> remarks = new ArrayList<>();
        for (Part part : Part.values()) {
            if (count(words, part) == 0) {
                remarks.add(new Remark(Optional.of(part), part.asks()));
            } else if (part == Part.ACTION) {
                action(words, we).forEach(text -> remarks.add(new Remark(Optional.of(part), text)));
            } else if (part == Part.RESULT && !Numbers.areIn(story.part(part))) {
                remarks.add(new Remark(
                        Optional.of(part),
                        Numbers.areIn(story.numbers())
                                ? "Use one of your numbers here."
                                : "Can you add a number? How many, how much, or how fast?"));
            }
        }
        boolean complete = Stream.of(Part.values()).allMatch(part -> count(words, part) > 0);
        if (aloud.compareTo(TOO_LONG) > 0) {
            remarks.add(new Remark(
                    Optional.empty(), "Cut it to two minutes. Interviewers will ask for the details they want."));
        } else if (complete && aloud.compareTo(TOO_SHORT) < 0) {
            remarks.add(new Remark(Optional.empty(), "Add detail: what did you try, and why?"));
        }
        return remarks;
    }

    private static List<String> action(Map<Part, Integer> words, List<Span> we) {
        List<String> remarks = new ArrayList<>();
        int longestOther = Stream.of(Part.values())
                .filter(part -> part != Part.ACTION)
                .mapToInt(part -> count(words, part))
                .max()
                .orElseThrow();
        if (count(words, Part.ACTION) * 5 < longestOther * 4) { // a few words don't matter
            remarks.add("Make this the longest part. It's what interviewers want to hear.");
        }
        if (!we.isEmpty()) {
            remarks.add("Who is “we”? If you did it, say “I”.");
        }
        return remarks;
    }

    private static int count(Map<Part, Integer> words, Part part) {
        return Objects.requireNonNull(words.get(part));
    }

    /// Rounds to percentages that add up to 100, by the largest remainder method.
    private static Map<Part, Integer> shares(Map<Part, Integer> words, int all) {
        var shares = new EnumMap<Part, Integer>(Part.class);
        words.forEach((part, count) -> shares.put(part, all == 0 ? 0 : 100 * count / all));
        int missing = all == 0
                ? 0
                : 100 - shares.values().stream().mapToInt(Integer::intValue).sum();
        Stream.of(Part.values())
                .sorted(Comparator.comparingInt(part -> all == 0 ? 0 : -(100 * count(words, part) % all)))
                .limit(missing)
                .forEach(part -> shares.merge(part, 1, Integer::sum));
        return shares;
    }
}
