package onsite.simulation.theory;

/// Queueing theory's prediction for a component.
///
/// @param model such as `M/M/4`
/// @param meanWait seconds until a request gets a server
/// @param rejected the share of requests that are rejected
public record QueueingPrediction(String model, double meanWait, double rejected) {}
