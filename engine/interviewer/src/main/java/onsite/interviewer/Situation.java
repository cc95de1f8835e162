package onsite.interviewer;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import onsite.coach.mock.StatedCost;

/// Everything that the interviewer's next line about a piece of work depends on, except for the candidate's message.
///
/// @param left on the round's clock; negative in overtime
/// @param hasAnother whether the round has another question after this exercise
public record Situation(
        Brief brief, Transcript transcript, Progress progress, Duration left, boolean hasAnother, Draft draft) {
    /// How far the candidate has come in the current stage.
    ///
    /// @param explained whether one of their messages counts as the approach
    /// @param planned whether they've described a plan
    /// @param stated their latest complexity
    /// @param started whether they've changed the starter code
    /// @param solved whether a submission has passed the last stage
    public record Progress(
            boolean explained,
            boolean planned,
            Costs stated,
            boolean started,
            boolean isLastStage,
            boolean solved,
            boolean hasHintsLeft,
            Observations observed) {
        /// Without anything noted.
        public Progress(
                boolean explained,
                boolean planned,
                Costs stated,
                boolean started,
                boolean isLastStage,
                boolean solved,
                boolean hasHintsLeft) {
            this(explained, planned, stated, started, isLastStage, solved, hasHintsLeft, Observations.NONE);
        }

        Optional<StatedCost> time() {
            return stated.statedTime();
        }

        Optional<StatedCost> space() {
            return stated.statedSpace();
        }

        /// Includes what a new message says.
        Progress with(boolean plan, Costs claimed) {
            return new Progress(
                    explained,
                    planned || plan,
                    stated.updatedBy(claimed),
                    started,
                    isLastStage,
                    solved,
                    hasHintsLeft,
                    observed);
        }
    }

    /// The candidate's current work.
    ///
    /// @param text for a model; may be empty
    /// @param known what the judge has already found in it
    /// @param checked the same, after waiting a few seconds for the judge
    public record Draft(Supplier<String> text, Supplier<WorkCheck> known, Supplier<WorkCheck> checked) {
        public static Draft of(WorkCheck check) {
            return new Draft(() -> "", () -> check, () -> check);
        }
    }

    /// The situation during a turn, which asks the judge at most once.
    ///
    /// @param mayWait whether the reply is worth waiting for the judge
    Situation during(Progress heard, boolean mayWait) {
        Supplier<WorkCheck> check = mayWait ? draft.checked() : draft.known();
        var result = new AtomicReference<WorkCheck>();
        Supplier<WorkCheck> once = () -> result.updateAndGet(found -> found == null ? check.get() : found);
        return new Situation(brief, transcript, heard, left, hasAnother, new Draft(draft.text(), once, once));
    }

    WorkCheck work() {
        return draft.known().get();
    }

    boolean isPlanning() {
        return !progress.solved() && !transcript.has(Move.GO_AHEAD) && !(progress.started() && progress.planned());
    }

    Move pending() {
        return transcript.pending().move();
    }

    /// The sentence that leads on from this exercise.
    String onward() {
        return Narrator.onward(hasAnother);
    }

    /// Whether the interviewer is waiting for an answer about finished work.
    boolean isReviewing() {
        return pending() == Move.REVIEW || pending() == Move.FOLLOW_UP || pending() == Move.ASK_FINAL_COMPLEXITY;
    }
}
