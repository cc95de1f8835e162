package onsite.systemdesign.routes;

import onsite.exercise.KebabCaseEnum;

/// What a setting or a number rests on. The components are part of the data format.
///
/// @param quote the candidate's own words; empty if they used a form, or a model went by the drawing
public record Evidence(Source source, String quote) {
    /// The candidate filled in a field.
    public static final Evidence ENTERED = new Evidence(Source.CONFIRMED, "");

    public enum Source implements KebabCaseEnum {
        /// A guess, which the candidate is asked to confirm.
        PROPOSED,
        /// Passed on by a model, with a quote that Onsite found.
        NOTED,
        /// Set or confirmed by the candidate.
        CONFIRMED
    }

    /// Whether it's more than a proposal.
    public boolean counts() {
        return source != Source.PROPOSED;
    }

    public Evidence confirmed() {
        return new Evidence(Source.CONFIRMED, quote);
    }
}
