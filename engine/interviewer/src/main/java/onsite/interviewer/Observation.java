package onsite.interviewer;

/// Something that the interviewer noted in a message, for the score or for later turns.
public sealed interface Observation {
    /// They described how they'd solve the exercise.
    record Plan() implements Observation {}

    record Complexity(Costs costs) implements Observation {}

    /// @param calculation as formulas; empty to clear the estimate
    record Estimate(String id, String calculation) implements Observation {}

    /// They dealt with a topic of the [onsite.rubrics.TurnRequest], so it needs no question.
    record Covered(String topic) implements Observation {}

    /// They want to go on to the next stage or question.
    record MoveOn() implements Observation {}

    /// They agree with everything that was only proposed.
    record Confirmation() implements Observation {}
}
