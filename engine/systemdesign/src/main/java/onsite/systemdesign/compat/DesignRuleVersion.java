package onsite.systemdesign.compat;

/// The rules under which a design interview is held. Each method is one difference between them.
public enum DesignRuleVersion {
    /// Interviews from before format 227. A repair is held the same way.
    BEFORE_CONVERSATIONS,
    CURRENT;

    /// @param conversation the field of this name in an interview's first event
    public static DesignRuleVersion of(boolean conversation) {
        return conversation ? CURRENT : BEFORE_CONVERSATIONS;
    }

    /// Whether a fix is a hint, and hints cost points.
    public boolean chargesForHelp() {
        return this == CURRENT;
    }

    /// Whether the interviewer asks about invariants, and a question that was skipped counts as unanswered.
    public boolean asksEverything() {
        return this == CURRENT;
    }

    /// Whether an estimate may be in words, and not only in formulas.
    public boolean readsProse() {
        return this == CURRENT;
    }

    /// Whether arrows are read by the conventions, and a fault names the parts that it hits.
    public boolean interpretsDrawings() {
        return this == CURRENT;
    }

    /// Whether the strong answers wait for the reader's follow-up questions.
    public boolean withholdsAnswers() {
        return this == CURRENT;
    }
}
