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
public record StoryFeedback(
        Map<StorySection, Integer> shares, Duration aloud, List<TextSpan> we, List<Remark> remarks) {
    /// People speak 130 to 150 words a minute when they tell a story.
    static final int WORDS_PER_MINUTE = 140;

    /// How long interviewers usually listen before they interrupt.
    public static final Duration TIME = Duration.ofMinutes(2);

    public static final Duration TOO_LONG = TIME.plusSeconds(15);
    public static final Duration TOO_SHORT = Duration.ofSeconds(30);

    private static final Pattern WORD = Pattern.compile("\\S*[\\p{L}\\d]\\S*");

    /// @param part empty if it's about the whole story
    public record Remark(Optional<StorySection> part, String text) {}

    public StoryFeedback {
        shares = Collections.unmodifiableMap(new EnumMap<>(shares));
        we = List.copyOf(we);
        remarks = List.copyOf(remarks);
    }

    public static StoryFeedback of(Story story) {
        var words = new EnumMap<StorySection, Integer>(StorySection.class);
        for (StorySection part : StorySection.values()) {
            words.put(part, (int) WORD.matcher(story.part(part)).results().count());
        }
        int all = words.values().stream().mapToInt(Integer::intValue).sum();
        Duration aloud = timeToSay(
                all + (int) WORD.matcher(story.told().orElse("")).results().count());
        List<TextSpan> we = VaguePronounDetector.in(story.part(StorySection.ACTION));
        return new StoryFeedback(shares(words, all), aloud, we, remarks(story, words, aloud, we));
    }

    /// At a normal pace.
    public static Duration timeToSay(int words) {
        return Duration.ofSeconds(Math.round(60.0 * words / WORDS_PER_MINUTE));
    }

    private static List<Remark> remarks(
            Story story, Map<StorySection, Integer> words, Duration aloud, List<TextSpan> we) {
        List<Remark> remarks = new ArrayList<>();
        for (StorySection part : StorySection.values()) {
            if (count(words, part) == 0) {
                if (story.told().isEmpty()) { // otherwise, it may be in there
                    remarks.add(new Remark(Optional.of(part), part.asks()));
                }
            } else if (part == StorySection.ACTION) {
                action(words, we).forEach(text -> remarks.add(new Remark(Optional.of(part), text)));
            } else if (part == StorySection.RESULT && !QuantifiedResultDetector.areIn(story.part(part))) {
                remarks.add(new Remark(
                        Optional.of(part),
                        QuantifiedResultDetector.areIn(story.numbers())
                                ? "Use one of your numbers here."
                                : "Can you add a number? How many, how much, or how fast?"));
            }
        }
        boolean complete = Stream.of(StorySection.values()).allMatch(part -> count(words, part) > 0);
        if (aloud.compareTo(TOO_LONG) > 0) {
            remarks.add(new Remark(
                    Optional.empty(), "Cut it to two minutes. Interviewers will ask for the details they want."));
        } else if (complete && aloud.compareTo(TOO_SHORT) < 0) {
            remarks.add(new Remark(Optional.empty(), "Add detail: what did you try, and why?"));
        }
        return remarks;
    }

    private static List<String> action(Map<StorySection, Integer> words, List<TextSpan> we) {
        List<String> remarks = new ArrayList<>();
        int longestOther = Stream.of(StorySection.values())
                .filter(part -> part != StorySection.ACTION)
                .mapToInt(part -> count(words, part))
                .max()
                .orElseThrow();
        if (count(words, StorySection.ACTION) * 5 < longestOther * 4) { // a few words don't matter
            remarks.add("Make this the longest part. It's what interviewers want to hear.");
        }
        if (!we.isEmpty()) {
            remarks.add("Who is “we”? If you did it, say “I”.");
        }
        return remarks;
    }

    private static int count(Map<StorySection, Integer> words, StorySection part) {
        return Objects.requireNonNull(words.get(part));
    }

    /// Rounds to percentages that add up to 100, by the largest remainder method.
    private static Map<StorySection, Integer> shares(Map<StorySection, Integer> words, int all) {
        var shares = new EnumMap<StorySection, Integer>(StorySection.class);
        words.forEach((part, count) -> shares.put(part, all == 0 ? 0 : 100 * count / all));
        int missing = all == 0
                ? 0
                : 100 - shares.values().stream().mapToInt(Integer::intValue).sum();
        Stream.of(StorySection.values())
                .sorted(Comparator.comparingInt(part -> all == 0 ? 0 : -(100 * count(words, part) % all)))
                .limit(missing)
                .forEach(part -> shares.merge(part, 1, Integer::sum));
        return shares;
    }
}
