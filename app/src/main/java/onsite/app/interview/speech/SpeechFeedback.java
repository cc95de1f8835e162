package onsite.app.interview.speech;

import java.time.Duration;
import java.util.Optional;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.text.HumanFormat;

/// One piece of feedback on a transcript.
///
/// @param at milliseconds on the session's timeline; empty for something that didn't happen
/// @param title works as a headline, too
/// @param result a word or two beside it
public record SpeechFeedback(Optional<Long> at, String title, String detail, String result, Tone tone) {
    private static final long SECONDS_MAX = 119;
    private static final int QUOTE_MAX = 220;

    /// In order of priority for the headline.
    public enum Tone implements KebabCaseEnum {
        BAD,
        LATE,

        PLAIN
    }

    SpeechFeedback about(String question) {
        return new SpeechFeedback(at, title, question + ": " + detail, result, tone);
    }

    public String time() {
        return at.map(SpeechFeedback::clock).orElse("");
    }

    static String quote(String text) {
        return "“"
                + (text.length() > QUOTE_MAX ? text.substring(0, QUOTE_MAX).replaceFirst("\\s+\\S*$", "") + " …" : text)
                + "”";
    }

    static String clock(long millis) {
        return HumanFormat.clock(Duration.ofMillis(millis));
    }

    /// Such as `80 seconds` or `4 minutes`, rounded down.
    static String length(long millis) {
        long seconds = Math.max(1, millis / 1000);
        return seconds > SECONDS_MAX ? seconds / 60 + " minutes" : HumanFormat.count(seconds, "second");
    }

    /// Such as `80 s` or `4 min`.
    static String brief(long millis) {
        return length(millis).replaceFirst("seconds?", "s").replace("minutes", "min");
    }
}
