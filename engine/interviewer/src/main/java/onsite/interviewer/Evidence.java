package onsite.interviewer;

import onsite.exercise.KebabCaseEnum;
import onsite.rubrics.Turn;

/// What an [Observation] rests on. The components are part of the data format.
///
/// @param quote the candidate's own words; empty if they used a form, or a rule guessed from the drawing
public record Evidence(Source source, String quote) {
    /// The candidate filled in a field.
    public static final Evidence ENTERED = new Evidence(Source.CONFIRMED, "");

    public enum Source implements KebabCaseEnum {
        /// By a rule, or by a model that hasn't passed the check. It's only a proposal.
        PROPOSED,
        /// By a model that has passed the check, or by an app.
        NOTED,
        /// Set or confirmed by the candidate.
        CONFIRMED
    }

    public static Evidence proposed(String quote) {
        return new Evidence(Source.PROPOSED, quote);
    }

    public static Evidence of(Turn turn, Turn.Heard heard) {
        return new Evidence(turn.examined() ? Source.NOTED : Source.PROPOSED, heard.quote());
    }

    /// Whether it's more than a proposal.
    public boolean counts() {
        return source != Source.PROPOSED;
    }

    public Evidence confirmed() {
        return new Evidence(Source.CONFIRMED, quote);
    }
}
