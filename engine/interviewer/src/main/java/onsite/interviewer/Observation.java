package onsite.interviewer;

/// Something that the interviewer noted in a message, for the score or for later turns.
public sealed interface Observation {
    /// They described how they'd solve the exercise. The quote is the description.
    ///
    /// @param clear false if it only may be a plan, so that the interviewer still asks for one
    record Plan(Evidence evidence, boolean clear) implements Observation {}

    /// @param costs either a time or a space
    record Complexity(Costs costs, Evidence evidence) implements Observation {}

    /// They followed their solution through one input.
    ///
    /// @param input as in the examples, one value per line, or such as `example 1`; may be empty
    /// @param expected the result that they arrived at; may be empty
    record DryRun(String input, String expected, Evidence evidence) implements Observation {}

    /// @param calculation as formulas; empty to clear the estimate
    record Estimate(String id, String calculation, Evidence evidence) implements Observation {}

    /// They want to go on to the next stage or question.
    record MoveOn() implements Observation {}

    /// They agree with everything that was only proposed.
    record Confirmation() implements Observation {}

    /// What they expect a deep dive's simulation to show.
    record Prediction(String dive, String measure, String value, Evidence evidence) implements Observation {}

    /// They described their API or their tables, or dealt with a question before it was asked.
    record Description(String topic, String summary, Evidence evidence) implements Observation {}

    /// Their answer to a question about a setting that their drawing leaves open.
    record Setting(String question, String value, Evidence evidence) implements Observation {}
}
