package onsite.systemdesign.compat;

/// The rules under which a design interview is held. Each method is one difference between them.
public enum DesignRuleVersion {
    /// Interviews from before format 227, and the repairs up to that format.
    BEFORE_CONVERSATIONS,
    /// Interviews of format 227, whose interviewer took no notes.
    BEFORE_OBSERVATIONS,
    /// Today's rules for a repair, which is about the drawing alone.
    REPAIR,
    CURRENT;

    /// The parameters are the fields of these names in an interview's first event.
    public static DesignRuleVersion of(boolean conversation, boolean observations) {
        if (observations) {
            return conversation ? CURRENT : REPAIR;
        }
        return conversation ? BEFORE_OBSERVATIONS : BEFORE_CONVERSATIONS;
    }

    private boolean converses() {
        return this == CURRENT || this == BEFORE_OBSERVATIONS;
    }

    /// Whether a fix is a hint, and hints cost points.
    public boolean chargesForHelp() {
        return converses();
    }

    /// Whether the interviewer asks about invariants, and a question that was skipped counts as unanswered.
    public boolean asksEverything() {
        return converses();
    }

    /// Whether an estimate may be in words, and not only in formulas.
    public boolean readsProse() {
        return converses();
    }

    /// Whether arrows are read by the conventions, and a fault names the parts that it hits.
    public boolean interpretsDrawings() {
        return this != BEFORE_CONVERSATIONS;
    }

    /// Whether the strong answers wait for the reader's follow-up questions.
    public boolean withholdsAnswers() {
        return converses();
    }

    /// Whether words and routes reach the simulator, data has to arrive, and the stages come in any order. Before,
    /// questions and estimates only counted up to the first box, and a design didn't count without them.
    public boolean takesNotes() {
        return this == CURRENT || this == REPAIR;
    }
}
