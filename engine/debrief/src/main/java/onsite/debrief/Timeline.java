package onsite.debrief;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.exercise.text.HumanFormat;

/// What was said and done in a round of any format, in order.
public record Timeline(List<Entry> entries) {

    public enum Kind {
        CANDIDATE,
        INTERVIEWER,
        /// The candidate's code, drawing or notes.
        WORK,
        /// The judge's verdict on a run or a submission.
        RESULT
    }

    /// @param moment the same for a message and its reply
    /// @param aside whether it's small talk, which a model doesn't get
    /// @param plain whether a page must show the text as it is. Otherwise, the interviewer's is Markdown
    public record Entry(Kind kind, Moment moment, String text, boolean aside, boolean plain) {

        public Entry(Kind kind, Moment moment, String text) {
            this(kind, moment, text, false, false);
        }

        public Entry asAside() {
            return new Entry(kind, moment, text, true, plain);
        }

        public Entry asPlain() {
            return new Entry(kind, moment, text, aside, true);
        }

        /// Whether the candidate said or made it.
        public boolean isTheirs() {
            return kind == Kind.CANDIDATE || kind == Kind.WORK;
        }

        /// Such as `Candidate, at 3:20`.
        public String heading() {
            String who = switch (kind) {
                case CANDIDATE -> "Candidate";
                case INTERVIEWER -> "Interviewer";
                case WORK -> "Their work";
                case RESULT -> "Result";
            };
            return moment.clock().isZero() ? who : who + ", at " + HumanFormat.clock(moment.clock());
        }
    }

    public Timeline {
        entries = List.copyOf(entries);
    }

    public static Timeline join(List<Timeline> parts) {
        return new Timeline(
                parts.stream().flatMap(part -> part.entries.stream()).toList());
    }

    /// @param number from 1
    public Optional<Entry> line(int number) {
        return number >= 1 && number <= entries.size() ? Optional.of(entries.get(number - 1)) : Optional.empty();
    }

    public List<Entry> of(Kind kind) {
        return entries.stream().filter(entry -> entry.kind() == kind).toList();
    }

    public Timeline from(Instant start) {
        return new Timeline(entries.stream()
                .filter(entry -> !entry.moment().at().isBefore(start))
                .toList());
    }

    /// What was said at exactly this time: a message and its reply, or a line of the interviewer's.
    public List<Entry> saidAt(Instant time) {
        return entries.stream()
                .filter(entry -> entry.moment().at().equals(time))
                .filter(entry -> entry.kind() == Kind.CANDIDATE || entry.kind() == Kind.INTERVIEWER)
                .toList();
    }
}
