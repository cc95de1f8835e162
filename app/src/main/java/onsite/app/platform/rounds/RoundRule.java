package onsite.app.platform.rounds;

/// How an exercise earns its points in a mock round. [RoundScorer] applies it.
public enum RoundRule {
    /// Questions, approach, tests, hints and verdicts all count.
    CODING,
    /// The exercise's own page reports its points.
    REPORTED,
    /// Each stage earns points; see [TimedStages].
    STAGES,
    /// Verdicts, time and hints count.
    VERDICTS,
    /// Like [#VERDICTS], for exercises whose hints can give the answer away.
    VERDICTS_WITH_REVEALING_HINTS,
    /// No points: a reader votes on the candidate's words.
    WORDS
}
