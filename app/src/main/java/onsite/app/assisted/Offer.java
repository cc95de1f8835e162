package onsite.app.assisted;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import onsite.app.editor.Changes;
import onsite.app.web.CodeDiff;
import onsite.codebase.assisted.Proposal;

/// One presentation of a proposal to the candidate.
///
/// @param decision the step that applied or discarded it
/// @param closed the decision, or the step at which the candidate moved on without one
record Offer(Step made, Proposal proposal, Optional<Step> decision, Optional<Step> closed, Optional<Step> undone) {

    /// Whether the candidate's own language model proposed it, in which case its correctness is unknown.
    boolean isByModel() {
        return !made.get("model").isEmpty();
    }

    /// Also true if the candidate copied it by hand.
    boolean isApplied() {
        return decision.filter(step -> step.event() == Step.Event.APPLIED).isPresent();
    }

    boolean isKept() {
        return isApplied() && undone.isEmpty();
    }

    Duration openFor() {
        return closed.map(step -> Duration.between(made.at(), step.at())).orElse(Duration.ZERO);
    }

    boolean fits(Map<String, String> files) {
        return proposal.fittedTo(files).isPresent();
    }

    /// The proposal's diff against these files; if it doesn't apply cleanly, its edits as written.
    Changes changes(Map<String, String> files) {
        if (fits(files)) {
            return Changes.between(files, proposal.applyTo(files));
        }
        return new Changes(proposal.edits().stream()
                .map(Proposal.Replacement::asWritten)
                .map(edit -> new Changes.File(edit.file(), CodeDiff.between(edit.before(), edit.after())))
                .toList());
    }
}
