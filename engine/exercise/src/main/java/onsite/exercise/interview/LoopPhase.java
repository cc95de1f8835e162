package onsite.exercise.interview;

import java.util.Optional;
import onsite.exercise.KebabCaseEnum;

/// The phase of the loop that a round belongs to. Only candidates who pass the screen get an onsite.
public enum LoopPhase implements KebabCaseEnum {
    SCREEN("Phone screen"),
    ONSITE("Onsite");

    private final String label;

    LoopPhase(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    public static Optional<LoopPhase> of(String id) {
        return KebabCaseEnum.of(LoopPhase.class, id);
    }
}
