package onsite.simulation.design;

/// A class of requests with its own load, path and objective.
///
/// @param entry the component that they reach first
/// @param patience the clients' timeout and retry policy
public record RequestKind(String name, LoadPattern load, String entry, RetryPolicy patience, Objective objective) {
    /// The name if a file describes only one kind.
    public static final String ONLY = "requests";

    /// The name for the work that schedulers start. Nobody waits for it, so it isn't one of a design's `requests`.
    public static final String SCHEDULED = "(scheduled)";

    public RequestKind with(RetryPolicy changed) {
        return new RequestKind(name, load, entry, changed, objective);
    }

    /// With a multiple of its load.
    public RequestKind times(double factor) {
        return load instanceof LoadPattern.Open open
                ? new RequestKind(name, open.times(factor), entry, patience, objective)
                : this;
    }

    public RequestKind enteringAt(String component) {
        return new RequestKind(name, load, component, patience, objective);
    }
}
