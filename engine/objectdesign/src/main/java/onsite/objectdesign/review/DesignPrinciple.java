package onsite.objectdesign.review;

/// The design principle that a finding violates, in order of priority.
public enum DesignPrinciple {
    /// Stored results are recognized by this label, so it can't change.
    DIVIDED_WORK("Split up the work"),
    STATIC_STATE("Keep state in objects"),
    TYPED_DATA("Give data a type"),
    BEHAVIOR("Put code next to its data"),
    ENCAPSULATION("Encapsulation"),
    SIMPLICITY("Keep it simple"),
    INJECTED_INPUTS("Pass in time and randomness"),
    EXACT_MONEY("Count money in whole numbers"),
    LISKOV("Liskov substitution"),
    OPEN_CLOSED("Open–closed principle"),
    SINGLE_RESPONSIBILITY("Single responsibility"),
    REPETITION("Don't repeat yourself"),
    INTERFACE_SEGREGATION("Interface segregation"),
    DEPENDENCY_INVERSION("Dependency inversion");

    private final String label;

    DesignPrinciple(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }
}
