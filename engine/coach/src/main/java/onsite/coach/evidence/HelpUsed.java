package onsite.coach.evidence;

/// The most help that a candidate opened before they solved an exercise.
public enum HelpUsed {
    NONE("alone"),
    HINTS("with hints"),
    EDITORIAL("after the editorial");

    private final String words;

    HelpUsed(String words) {
        this.words = words;
    }

    /// Completes "Solved …".
    public String words() {
        return words;
    }
}
