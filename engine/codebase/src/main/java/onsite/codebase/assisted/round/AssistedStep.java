package onsite.codebase.assisted.round;

import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import onsite.codebase.assisted.TestRun;

/// An event of a round, with the state after it.
///
/// @param number its 0-based index
/// @param stage 1-based
/// @param files the candidate's files
public record AssistedStep(int number, AssistedEvent event, Instant at, int stage, SortedMap<String, String> files) {
    public boolean is(Class<? extends AssistedEvent> type) {
        return type.isInstance(event);
    }

    /// Empty unless it's a test run.
    public Optional<TestRun> testRun() {
        return event instanceof AssistedEvent.Tested tested ? tested.run() : Optional.empty();
    }

    /// The text of a chat message, or an empty string.
    public String text() {
        return event instanceof AssistedEvent.Message message ? message.text() : "";
    }

    /// The language model that a chat message is to or from, or an empty string.
    public String model() {
        return event instanceof AssistedEvent.Message message ? message.model() : "";
    }

    /// The line for which the candidate discarded a proposal, or an empty string.
    public String blamedLine() {
        return event instanceof AssistedEvent.Discarded discarded ? discarded.line() : "";
    }

    /// Whether it applies, discards or undoes the proposal that was made in `offer`.
    public boolean decides(AssistedStep offer) {
        return event instanceof AssistedEvent.Decision decision && decision.offer() == offer.number();
    }
}
