package onsite.incident.shift;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.Identified;
import onsite.incident.drill.Action;

/// One thing that happened in a drill, as it's stored.
///
/// @param second of the shift, or of the conversation
public record Entry(Type type, int second, Map<String, String> fields) {

    /// With the names of their fields.
    public enum Type implements Identified {
        /// `exercise`; for a conversation also `talk` and `round`.
        BEGIN,
        /// The shop runs: `clock` is the time of day at second 0.
        READY,
        /// What customers saw since the last such entry: `text`, as [Impact#text] writes it.
        SECONDS,
        /// `text`.
        PAGE,
        ACKNOWLEDGE,
        /// An action begins: `text` has its words.
        ACTION,
        /// The last action is done: `text`.
        DONE,
        /// The last action changed nothing: `text` says why.
        REFUSED,
        /// `key`, `text`, the ids of the `signals` that it shows, and when they were clearly
        /// `visible`; for a log message also the second of its `first` line.
        PIN,
        /// `key`.
        UNPIN,
        /// An update for customers: `text`, which journeys it's `about`, minutes until the `next`.
        TELL,
        /// `text`.
        NOTE,
        /// The candidate says that it's over.
        OVER,
        /// It wasn't: `text`.
        NOT_OVER,
        /// `why`, an [Ending]; `text` if the shop broke.
        END,
        /// `where`, `what` and `since`.
        CAUSE,
        /// `cause`, `response` and `changes`.
        POSTMORTEM,
        /// In a conversation: `text`, the `signal` that it asks for, and what it `maybe` means.
        SAY,
        /// `guess`.
        GUESS,
        /// In a capacity exercise: what a run measured.
        RUN
    }

    /// Why a shift ended.
    public enum Ending implements Identified {
        /// Customers were fine during the last minute.
        HELD,
        STOPPED,
        /// Nobody looked at it anymore.
        LEFT,
        /// Onsite stopped.
        INTERRUPTED,
        BUSY,
        BROKEN
    }

    public Entry {
        fields = Map.copyOf(fields);
    }

    /// Empty if it's missing.
    public String get(String field) {
        return fields.getOrDefault(field, "");
    }

    public String text() {
        return get("text");
    }

    public Optional<Integer> number(String field) {
        return Optional.of(get(field)).filter(it -> it.matches("\\d{1,9}")).map(Integer::valueOf);
    }

    /// Of a field that has several, with spaces between them.
    public List<String> words(String field) {
        return Stream.of(get(field).split(" ", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /// Empty if its text isn't one.
    public Optional<Action> action() {
        try {
            return Optional.of(Action.parse(text()));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
