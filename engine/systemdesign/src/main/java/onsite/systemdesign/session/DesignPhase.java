package onsite.systemdesign.session;

import onsite.exercise.KebabCaseEnum;

/// A phase of a system design interview.
public enum DesignPhase implements KebabCaseEnum {
    CLARIFY("Clarify"),
    ESTIMATE("Estimate"),
    DESIGN("Design"),
    DEEP_DIVE("Deep dive"),
    WRAP_UP("Wrap up");

    private final String label;

    DesignPhase(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }
}
