package onsite.incident.shift;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.exercise.KebabCaseEnum;
import onsite.incident.drill.Evidence;
import onsite.incident.drill.OperatorAction;

/// A stored event of a drill or a capacity exercise. The names of the records and their components are part of the data
/// format.
public sealed interface ShiftEvent {
    /// Seconds since the start of the shift.
    int second();

    /// @param exercise such as `drill:checkout-fails`
    /// @param round the id of the mock round that a shift was started for
    /// @param seed of a shift, for [onsite.incident.drill.Drill#drawn]
    record Begin(int second, String exercise, Optional<String> round, Optional<Integer> seed) implements ShiftEvent {}

    /// The shop is up.
    ///
    /// @param clock the second of the day at which the shift started
    record Ready(int second, OptionalInt clock) implements ShiftEvent {}

    /// Request results since the last such event, as [CustomerImpact#text] writes them.
    record Seconds(int second, String text) implements ShiftEvent {}

    /// The alert fired.
    record Page(int second, String text) implements ShiftEvent {}

    record Acknowledge(int second) implements ShiftEvent {}

    /// An action begins. A load test has no `text`.
    record Action(int second, Optional<String> text) implements ShiftEvent {
        public Action(int second, OperatorAction action) {
            this(second, Optional.of(action.words()));
        }

        public String command() {
            return text.orElse("");
        }
    }

    /// The last action finished. A load test has no `text`.
    record Done(int second, Optional<String> text) implements ShiftEvent {}

    /// The last action was rejected, and `text` says why.
    record Refused(int second, String text) implements ShiftEvent {}

    /// The candidate opened a signal. Only a mock round stores this, for its interviewer.
    record Look(int second, String text) implements ShiftEvent {}

    /// The candidate pinned evidence.
    ///
    /// @param signals the ids of the signals that it shows
    /// @param visible the second at which they were clearly visible
    /// @param first for a log message, the second of its first line
    record Pin(int second, String key, String text, List<String> signals, OptionalInt visible, OptionalInt first)
            implements ShiftEvent {
        /// Whether it's an entry of the change log, which makes a suspect, but proves nothing.
        boolean isChange() {
            return key.startsWith(Evidence.Kind.CHANGE.id() + ":");
        }
    }

    record Unpin(int second, String key) implements ShiftEvent {}

    /// A status update for customers.
    ///
    /// @param about the affected journeys, or `nothing`
    /// @param next minutes until the next update
    record Tell(int second, String text, List<String> about, OptionalInt next) implements ShiftEvent {
        /// When the next update is due, if this one promised it.
        public Optional<Integer> due() {
            return next.stream().mapToObj(minutes -> second + 60 * minutes).findFirst();
        }
    }

    record Note(int second, String text) implements ShiftEvent {}

    /// The candidate declares the incident resolved.
    record Over(int second) implements ShiftEvent {}

    /// The incident turned out not to be resolved.
    record NotOver(int second, String text) implements ShiftEvent {}

    /// @param why may be empty
    /// @param text explains a shop's failure
    /// @param lapses what the candidate neglected, if that's settled; otherwise the events show it
    record End(int second, Optional<Ending> why, Optional<String> text, Optional<List<String>> lapses)
            implements ShiftEvent {
        public End(int second, Optional<Ending> why, Optional<String> text) {
            this(second, why, text, Optional.empty());
        }

        public End(int second, Ending why) {
            this(second, Optional.of(why), Optional.empty());
        }
    }

    /// The candidate's diagnosis: a choice's id, or `unknown`, for each of [GradedDiagnosis#questions].
    record Cause(int second, String where, String what, String since) implements ShiftEvent {}

    record Postmortem(int second, Optional<String> cause, Optional<String> response, Optional<String> changes)
            implements ShiftEvent {}

    /// @param guess a capacity exercise's answers, separated by spaces
    record Guess(int second, String guess) implements ShiftEvent {}

    /// The measurements of a load test.
    record Run(
            int second,
            int load,
            int servers,
            int pool,
            int answered,
            int failed,
            int missed,
            int median,
            int p99,
            int paying,
            int connections,
            int waiting,
            int charged)
            implements ShiftEvent {}

    /// Why a shift ended.
    enum Ending implements KebabCaseEnum {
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

    static <T extends ShiftEvent> List<T> all(List<ShiftEvent> events, Class<T> type) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }

    static <T extends ShiftEvent> Optional<T> last(List<ShiftEvent> events, Class<T> type) {
        return all(events, type).reversed().stream().findFirst();
    }
}
