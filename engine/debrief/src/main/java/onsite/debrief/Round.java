package onsite.debrief;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.stream.Collectors;
import onsite.exercise.interview.Level;

/// Everything that a reader gets about one round, story or other piece of work.
///
/// @param level that the candidate interviews for
/// @param bar what a yes is, in prose
/// @param task the question, and the interviewer's notes on it; may be empty
/// @param claims what Onsite needs to know about the candidate's words; usually none
/// @param retry empty unless the candidate has tried a moment again
public record Round(
        Level level,
        String bar,
        String task,
        Timeline timeline,
        Measured measured,
        List<Claim> claims,
        Optional<Retry> retry) {

    /// Earlier versions of the work are left out beyond this many characters, so that a local model has room.
    private static final int EARLIER_WORK_MAX = 12_000;

    /// @param statement such as `A comment says that the lock is released too early.`
    public record Claim(String id, String statement) {}

    /// @param from the number of the first new line
    /// @param first how the round went on from there the first time
    public record Retry(int from, Timeline first) {}

    public Round {
        claims = List.copyOf(claims);
    }

    public Round(Level level, String bar, String task, Timeline timeline, Measured measured) {
        this(level, bar, task, timeline, measured, List.of(), Optional.empty());
    }

    public Round withClaims(List<Claim> others) {
        return new Round(level, bar, task, timeline, measured, others, retry);
    }

    public Round tryingAgain(Retry moment) {
        return new Round(level, bar, task, timeline, measured, claims, Optional.of(moment));
    }

    /// Whether the candidate said or made anything.
    public boolean hasWork() {
        return timeline.entries().stream().anyMatch(entry -> entry.isTheirs() && !entry.aside());
    }

    /// Identifies the candidate's messages.
    public String digest() {
        String words = timeline.of(Timeline.Kind.CANDIDATE).stream()
                .map(entry -> entry.text() + "\n")
                .collect(Collectors.joining());
        return UUID.nameUUIDFromBytes(words.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /// The sections that every request about it has.
    String text() {
        var text = new StringJoiner("\n\n");
        text.add("## The bar").add(bar.strip());
        if (!task.isBlank()) {
            text.add("## The task").add(indented(task));
        }
        text.add("## The round").add(lines(timeline, true));
        retry.ifPresent(it -> text.add("## The first try")
                .add("Line " + it.from() + " is where they tried again. The first time, the round went on like this:")
                .add(lines(it.first(), false)));
        return text.add("## What was measured").add(measured.text()).toString();
    }

    private static String lines(Timeline timeline, boolean numbered) {
        List<Timeline.Entry> entries = timeline.entries();
        Set<Timeline.Entry> omitted = omittedWork(timeline);
        var lines = new StringJoiner("\n");
        for (int i = 0; i < entries.size(); i++) {
            Timeline.Entry entry = entries.get(i);
            if (entry.aside()) {
                continue;
            }
            lines.add((numbered ? "[" + (i + 1) + "] " : "") + entry.heading() + ":");
            lines.add(indented(omitted.contains(entry) ? "(an earlier version, left out)" : entry.text()));
        }
        return lines.toString();
    }

    /// The last version of each exercise's work always stays.
    private static Set<Timeline.Entry> omittedWork(Timeline timeline) {
        Set<Timeline.Entry> omitted = new HashSet<>();
        Set<Integer> items = new HashSet<>();
        int room = EARLIER_WORK_MAX;
        for (Timeline.Entry entry : timeline.of(Timeline.Kind.WORK).reversed()) {
            if (entry.text().contains("\n") && !items.add(entry.moment().item())) {
                room -= entry.text().length();
                if (room < 0) {
                    omitted.add(entry);
                }
            }
        }
        return omitted;
    }

    /// So that nothing in it can pass for a heading, or for another line of the round.
    static String indented(String text) {
        return text.replaceAll("\\R", "\n").strip().indent(4).stripTrailing();
    }
}
