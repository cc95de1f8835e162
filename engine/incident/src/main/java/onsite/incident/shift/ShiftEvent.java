package onsite.incident.shift;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.KebabCaseEnum;
import onsite.incident.drill.OperatorAction;

/// One stored event of a drill attempt.
///
/// @param second since the start of the shift or the conversation
public record ShiftEvent(Type type, int second, Map<String, String> fields) {

    /// The event types. Each one's comment lists its fields.
    public enum Type implements KebabCaseEnum {
        /// The attempt starts. Fields: `exercise`; for a conversation also `talk` and `round`.
        BEGIN,
        /// The shop is up. Field: `clock`, the time of day at second 0.
        READY,
        /// Request results since the last such entry. Field: `text`, as [CustomerImpact#text] writes it.
        SECONDS,
        /// The alert fired. Field: `text`.
        PAGE,
        ACKNOWLEDGE,
        /// An action begins. Field: `text`, its command.
        ACTION,
        /// The last action finished. Field: `text`.
        DONE,
        /// The last action was rejected. Field: `text`, the reason.
        REFUSED,
        /// The candidate pinned evidence. Fields: `key`, `text`, the ids of the `signals` that it shows, and
        /// when they were clearly `visible`; for a log message also the second of its `first` line.
        PIN,
        /// The candidate removed a pin. Field: `key`.
        UNPIN,
        /// A status update for customers. Fields: `text`, the journeys it's `about`, and minutes until the
        /// `next`.
        TELL,
        /// The candidate's note. Field: `text`.
        NOTE,
        /// The candidate declares the incident resolved.
        OVER,
        /// The incident turned out not to be resolved. Field: `text`.
        NOT_OVER,
        /// The attempt ends. Fields: `why`, an [Ending]; `text` if the shop broke.
        END,
        /// The candidate's diagnosis. Fields: `where`, `what` and `since`.
        CAUSE,
        /// The postmortem. Fields: `cause`, `response` and `changes`.
        POSTMORTEM,
        /// A chat message in a conversation. Fields: `text`, the `signal` that it asks for, or `maybe` with
        /// possible matches.
        SAY,
        /// A self-assessment. Field: `guess`.
        GUESS,
        /// The measurements of a load test, in a capacity exercise.
        RUN
    }

    /// Why a shift ended.
    public enum Ending implements KebabCaseEnum {
        /// The fix held: customers were fine during the final minute.
        HELD,
        STOPPED,
        /// The candidate abandoned it.
        LEFT,
        /// Onsite stopped.
        INTERRUPTED,
        BUSY,
        BROKEN
    }

    public ShiftEvent {
        fields = Map.copyOf(fields);
    }

    /// Returns a field, or an empty string if it's missing.
    public String get(String field) {
        return fields.getOrDefault(field, "");
    }

    public String text() {
        return get("text");
    }

    public Optional<Integer> number(String field) {
        return Optional.of(get(field)).filter(it -> it.matches("\\d{1,9}")).map(Integer::valueOf);
    }

    /// Splits a field at spaces.
    public List<String> words(String field) {
        return Stream.of(get(field).split(" ", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /// Parses `text` as an action; empty if it isn't one.
    public Optional<OperatorAction> action() {
        try {
            return Optional.of(OperatorAction.parse(text()));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
