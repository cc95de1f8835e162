package onsite.career.application;

import onsite.exercise.KebabCaseEnum;

/// Whether an application is still open, and if not, who ended it.
public enum ApplicationOutcome implements KebabCaseEnum {
    OPEN("Open"),
    /// The company rejected the candidate.
    REJECTED("Rejected"),
    /// The candidate declined an offer.
    DECLINED("Declined"),
    /// The candidate dropped out before there was an offer.
    WITHDRAWN("Withdrawn");

    private final String label;

    ApplicationOutcome(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }
}
