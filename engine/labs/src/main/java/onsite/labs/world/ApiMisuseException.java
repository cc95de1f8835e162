package onsite.labs.world;

/// Thrown when a server misuses the simulation's API or a [SimulatedService]. That's the candidate's mistake, and ends
/// the run.
public final class ApiMisuseException extends RuntimeException {
    /// @param sentence without its period
    public ApiMisuseException(String sentence) {
        super(sentence);
    }
}
