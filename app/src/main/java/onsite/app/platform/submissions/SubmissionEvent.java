package onsite.app.platform.submissions;

import java.util.Optional;
import onsite.exercise.Judgement;

/// A step in the judging of one submission.
public sealed interface SubmissionEvent {

    /// The submission is stored, and waiting for a free core behind `ahead` others.
    ///
    /// @param noWorker whether none of a group's running workers can take it
    record Queued(int ahead, boolean noWorker) implements SubmissionEvent {
        public Queued(int ahead) {
            this(ahead, false);
        }
    }

    record Compiling() implements SubmissionEvent {}

    /// @param done tests whose answer has been checked
    record Running(int done, int total) implements SubmissionEvent {}

    /// The submission exceeded its time limit, so the judge is measuring again.
    record Remeasuring() implements SubmissionEvent {}

    /// The code is accepted, and its follow-ups are running. The judgement is stored only with them, so that
    /// nothing can rate it without them.
    record Accepted(int testsPassed) implements SubmissionEvent {}

    /// The verdict is known and stored. Its explanation follows in the last event.
    ///
    /// @param verdict the judgement so far
    record Explaining(Judgement verdict) implements SubmissionEvent {}

    /// The last event. The judgement is already stored.
    public record Judged(Judgement judgement) implements SubmissionEvent {}

    /// The last event of a submission that has no judgement for now, because Onsite is shutting
    /// down, can't store it, or has no worker for it.
    record Postponed() implements SubmissionEvent {}

    static SubmissionEvent last(Optional<Judgement> judgement) {
        return judgement.<SubmissionEvent>map(Judged::new).orElseGet(Postponed::new);
    }

    default boolean last() {
        return this instanceof Judged || this instanceof Postponed;
    }
}
