package onsite.app.platform.rounds;

/// How an exercise is measured in a mock round. [RoundScorer] applies it.
public enum RoundRule {
    /// Verdicts, complexity, time and hints count.
    CODING,
    /// Only the share of tests that it passes counts, as in an online assessment.
    TESTS,
    /// The exercise's own page reports its result.
    REPORTED,
    /// Each stage earns points; see [TimedStages].
    STAGES,
    /// Verdicts, time and hints count.
    VERDICTS,
    /// Like [#VERDICTS], for exercises whose hints can give the answer away.
    VERDICTS_WITH_REVEALING_HINTS,
    /// Nothing is measured.
    WORDS;

    boolean isJudgedByRunning() {
        return this == TESTS || this == REPORTED || this == STAGES;
    }
}
