package onsite.codebase.assisted.round;

import java.util.Map;
import java.util.Optional;
import onsite.codebase.assisted.TestRun;

/// A stored event of an assisted round. The names of the records and their components are part of the data format.
public sealed interface AssistedEvent {
    /// The event's changes to the candidate's files, as [FileDeltas] encodes them.
    default Map<String, String> deltas() {
        return Map.of();
    }

    /// A chat message.
    interface Message {
        String text();

        /// The name of the candidate's own language model; empty for the scripted assistant.
        String model();
    }

    /// The candidate's decision on a proposal.
    interface Decision {
        /// The index of the [Proposed] event.
        int offer();
    }

    /// @param round the id of the enclosing mock round, or empty
    /// @param folder the candidate's working directory, or empty in the browser
    record Began(String slug, String seed, String round, String folder, Map<String, String> deltas)
            implements AssistedEvent {}

    record Edited(Map<String, String> deltas) implements AssistedEvent {}

    record Asked(String text, String model) implements AssistedEvent, Message {}

    record Replied(String text, String model) implements AssistedEvent, Message {}

    /// Has either a scripted proposal's `id`, or a model's `text`.
    record Proposed(String id, String text, String model) implements AssistedEvent, Message {}

    /// @param deltas empty if the candidate copied it by hand
    record Applied(int offer, Map<String, String> deltas) implements AssistedEvent, Decision {}

    /// @param line the text of the line that the candidate blames; empty for no reason
    record Discarded(int offer, String line) implements AssistedEvent, Decision {}

    record Undid(int offer, Map<String, String> deltas) implements AssistedEvent, Decision {}

    record Tested(Optional<TestRun> run) implements AssistedEvent {}

    /// The candidate allowed sending code to another computer.
    record Allowed(String address) implements AssistedEvent {}

    record Advanced() implements AssistedEvent {}

    /// The code is final, and the questions are open.
    record Stopped() implements AssistedEvent {}

    record Replayed(Optional<HiddenTestReplay> replay) implements AssistedEvent {}

    /// @param answers under "answer0", "answer1" and so on
    record Answered(Map<String, String> answers) implements AssistedEvent {}

    record Scored() implements AssistedEvent {}

    /// The candidate began to repair what the debrief found.
    record Reopened() implements AssistedEvent {}
}
