package onsite.app.assisted;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import onsite.app.editor.MultiFileDiff;
import onsite.app.web.CodeDiff;
import onsite.codebase.assisted.Proposal;

/// One presentation of a proposal to the candidate.
///
/// @param decision the step that applied or discarded it
/// @param closed the decision, or the step at which the candidate moved on without one
record ProposalOffer(
        AssistedStep made,
        Proposal proposal,
        Optional<AssistedStep> decision,
        Optional<AssistedStep> closed,
        Optional<AssistedStep> undone) {

    /// Whether the candidate's own language model proposed it, in which case its correctness is unknown.
    boolean isByModel() {
        return !made.model().isEmpty();
    }

    /// Also true if the candidate copied it by hand.
    boolean isApplied() {
        return decision.filter(step -> step.is(AssistedEvent.Applied.class)).isPresent();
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
    MultiFileDiff changes(Map<String, String> files) {
        if (fits(files)) {
            return MultiFileDiff.between(files, proposal.applyTo(files));
        }
        return new MultiFileDiff(proposal.edits().stream()
                .map(Proposal.Replacement::asWritten)
                .map(edit -> new MultiFileDiff.File(edit.file(), CodeDiff.between(edit.before(), edit.after())))
                .toList());
    }
}
