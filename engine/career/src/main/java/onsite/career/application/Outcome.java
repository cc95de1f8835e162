package onsite.career.application;

import onsite.exercise.Identified;

/// Whether an application is still open, and if not, who ended it.
public enum Outcome implements Identified {
    OPEN("Open"),
    /// The company rejected the candidate.
    REJECTED("Rejected"),
    /// The candidate declined an offer.
    DECLINED("Declined"),
    /// The candidate dropped out before there was an offer.
    WITHDRAWN("Withdrawn");

    private final String label;

    Outcome(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }
}
