package onsite.interviewer;

import java.util.Optional;
import onsite.coach.mock.CodingEvidence.Attempt;

/// What the judge found in the candidate's current draft. The check isn't a submission.
public sealed interface WorkCheck {
    /// They haven't changed the starter code.
    record Untouched() implements WorkCheck {}

    /// The judge is still working.
    record Running() implements WorkCheck {}

    /// The judge can't tell, or wasn't asked.
    record Unknown() implements WorkCheck {}

    /// @param attempt has the measurements of a coding problem's code, as far as they're in
    record Passes(Optional<Attempt> attempt) implements WorkCheck {}

    /// @param question leads the candidate to the failure without naming its cause, in Markdown
    /// @param finding the failure itself, for a model
    /// @param isHelp false if the candidate could see it for free, as with a compile error
    record Fails(String question, String finding, boolean isHelp) implements WorkCheck {
        Topic topic() {
            return Topic.Objection.of(question);
        }
    }
}
