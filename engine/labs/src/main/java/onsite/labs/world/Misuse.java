package onsite.labs.world;

/// Thrown when a server misuses the simulation's API or a [Service]. That's the candidate's mistake, and ends the run.
public final class Misuse extends RuntimeException {
    /// @param sentence without its period
    public Misuse(String sentence) {
        super(sentence);
    }
}
