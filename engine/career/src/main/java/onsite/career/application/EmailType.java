package onsite.career.application;

import onsite.exercise.KebabCaseEnum;

/// The types of email that a candidate sends during an application.
public enum EmailType implements KebabCaseEnum {
    THANKS("Send a thank-you note", "Sent a thank-you note"),
    STATUS("Check in", "Checked in"),
    MORE_TIME("Ask for more time", "Asked for more time"),
    DEADLINE("Mention your other offer", "Mentioned another offer"),
    FEEDBACK("Ask for feedback", "Asked for feedback"),
    REAPPLY("Ask about applying again", "Asked about applying again"),
    DECLINE("Decline politely", "Declined"),
    ACCEPT("Accept the offer", "Accepted the offer");

    private final String label;
    private final String sent;

    EmailType(String label, String sent) {
        this.label = label;
        this.sent = sent;
    }

    public String label() {
        return label;
    }

    /// The label in the past tense, such as `Checked in`.
    public String sent() {
        return sent;
    }
}
