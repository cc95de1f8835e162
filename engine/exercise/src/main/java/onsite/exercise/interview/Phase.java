package onsite.exercise.interview;

import java.util.Optional;
import onsite.exercise.Identified;

/// The phase of the loop that a round belongs to. Only candidates who pass the screen get an onsite.
public enum Phase implements Identified {
    SCREEN("Phone screen"),
    ONSITE("Onsite");

    private final String label;

    Phase(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    public static Optional<Phase> of(String id) {
        return Identified.of(Phase.class, id);
    }
}
