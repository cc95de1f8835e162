package onsite.migrations.advice;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.KebabCaseEnum;

/// What was said and done in a round, in order.
public record Timeline(List<Entry> entries) {
    public static final Timeline EMPTY = new Timeline(List.of());

    public enum Kind implements KebabCaseEnum {
        CANDIDATE,
        INTERVIEWER,
        WORK,
        RESULT
    }

    /// @param item the index of the exercise
    /// @param clock the time spent on the exercise by then
    public record Moment(int item, Instant at, Duration clock) {
        public Moment justAfter() {
            return new Moment(item, at.plusMillis(1), clock);
        }
    }

    /// @param moment the same for a message and its reply
    public record Entry(Kind kind, Moment moment, String text) {
        public Instant at() {
            return moment.at();
        }
    }

    public List<Entry> of(Kind kind) {
        return entries.stream().filter(entry -> entry.kind() == kind).toList();
    }

    /// The candidate's messages, the latest one first.
    public Stream<Entry> latestMessages() {
        return of(Kind.CANDIDATE).reversed().stream();
    }

    public List<Entry> saidAt(Instant time) {
        return entries.stream()
                .filter(entry -> entry.at().equals(time))
                .filter(entry -> entry.kind() == Kind.CANDIDATE || entry.kind() == Kind.INTERVIEWER)
                .toList();
    }

    /// The candidate's message right after a line, unless the interviewer spoke first.
    Optional<Entry> replyTo(Entry line) {
        return entries.stream()
                .dropWhile(entry -> !entry.equals(line))
                .skip(1)
                .filter(entry -> entry.kind() != Kind.WORK)
                .findFirst()
                .filter(entry -> entry.kind() == Kind.CANDIDATE);
    }

    /// The candidate's messages that have exactly one of these texts.
    Stream<Entry> messagesAmong(List<String> texts) {
        return of(Kind.CANDIDATE).stream().filter(entry -> texts.contains(entry.text()));
    }
}
