package onsite.app.platform.rounds;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.interview.Grade;
import onsite.interviewer.Intent;

/// An event of a mock round or loop. The names of the records and their components are part of the data format.
public sealed interface MockEvent
        permits RoundPlan, InterviewLoopPlan, MockEvent.Begun, MockEvent.OfRound, MockEvent.OfItem {

    /// A round of a loop began.
    ///
    /// @param again whether it replaces an earlier attempt
    record Begun(int number, SessionId session, boolean again) implements MockEvent {}

    /// An event of the whole round. Some store the current `item`, which a replay ignores.
    sealed interface OfRound extends MockEvent {}

    record Paused(OptionalInt item) implements OfRound {}

    record Resumed(OptionalInt item) implements OfRound {}

    /// @param retraceable whether the code was stored at every turn, so that the candidate can go back to one
    record Ended(OptionalInt item, boolean retraceable) implements OfRound {
        public Ended(OptionalInt item) {
            this(item, true);
        }
    }

    /// Onsite, and not the candidate, kept the round from getting a result.
    record Interrupted() implements OfRound {}

    /// The candidate went on to another exercise of the round.
    record Moved(int item) implements OfRound {}

    /// The candidate finished early, and took another problem; see [RoundState#isExtra].
    record Extra(RoundPlan.Item problem) implements OfRound {}

    /// The round is practice from here on: it tries a moment of another round again. The events before this one are
    /// copies of that round's.
    ///
    /// @param before the time of the moment, in milliseconds since the epoch
    record Retried(SessionId of, long before) implements OfRound {}

    /// An event of one exercise.
    sealed interface OfItem extends MockEvent {
        /// The exercise's index in its round.
        int item();
    }

    /// The candidate went on to a stage.
    record Stage(int item, int stage) implements OfItem {}

    /// The candidate typed a message, or chose a clarifying question; see [RoundExerciseState.Asked].
    record Asked(
            int item,
            String text,
            OptionalInt question,
            Optional<List<Integer>> maybe,
            Optional<Intent> intent,
            Optional<InterviewerReply> reply)
            implements OfItem {

        public static Asked typed(int item, String text, Intent intent, Optional<InterviewerReply> reply) {
            return new Asked(item, text, OptionalInt.empty(), Optional.empty(), Optional.of(intent), reply);
        }
    }

    /// The interviewer said something unprompted.
    ///
    /// @param reply empty if a person did
    record Said(int item, String text, Optional<InterviewerReply> reply) implements OfItem {
        public Said(int item, String text) {
            this(item, text, Optional.empty());
        }
    }

    /// @param given whether the interviewer offered it
    record Hint(int item, OptionalInt hint, boolean given) implements OfItem {}

    /// The candidate took back a message that was taken the wrong way. It follows again, corrected.
    ///
    /// @param message the sequence number of its event
    record Withdrawn(int item, int message) implements OfItem {}

    /// @param trace the code's steps on this input, in the candidate's words; may be empty
    record Test(int item, String input, String expected, String trace) implements OfItem {}

    record Run(int item, Optional<SubmissionId> submission) implements OfItem {}

    record Submitted(int item, Optional<SubmissionId> submission) implements OfItem {}

    record Notes(int item, String text) implements OfItem {}

    /// The candidate went to an exercise's own page, such as a system design interview.
    record Opened(int item, String address) implements OfItem {}

    /// The interview on that page ended.
    record Scored(int item, int points, String headline, Optional<Grade> vote) implements OfItem {}
}
