package onsite.codebase.assisted.round;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import onsite.codebase.assisted.ProposedEdit;
import onsite.codebase.diff.CodeDiff;
import onsite.codebase.diff.MultiFileDiff;

/// One presentation of a proposal to the candidate.
///
/// @param decision the step that applied or discarded it
/// @param closed the decision, or the step at which the candidate moved on without one
public record PresentedProposal(
        AssistedStep made,
        ProposedEdit proposal,
        Optional<AssistedStep> decision,
        Optional<AssistedStep> closed,
        Optional<AssistedStep> undone) {

    /// Whether the candidate's own language model proposed it, in which case its correctness is unknown.
    public boolean isByModel() {
        return !made.model().isEmpty();
    }

    /// Also true if the candidate copied it by hand.
    public boolean isApplied() {
        return decision.filter(step -> step.is(AssistedEvent.Applied.class)).isPresent();
    }

    public boolean isKept() {
        return isApplied() && undone.isEmpty();
    }

    public Duration openFor() {
        return closed.map(step -> Duration.between(made.at(), step.at())).orElse(Duration.ZERO);
    }

    public boolean fits(Map<String, String> files) {
        return proposal.fittedTo(files).isPresent();
    }

    /// The proposal's diff against these files; if it doesn't apply cleanly, its edits as written.
    public MultiFileDiff changes(Map<String, String> files) {
        if (fits(files)) {
            return MultiFileDiff.between(files, proposal.applyTo(files));
        }
        return new MultiFileDiff(proposal.edits().stream()
                .map(ProposedEdit.Replacement::asWritten)
                .map(edit -> new MultiFileDiff.File(edit.file(), CodeDiff.between(edit.before(), edit.after())))
                .toList());
    }
}
