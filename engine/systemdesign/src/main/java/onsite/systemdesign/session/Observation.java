package onsite.systemdesign.session;

import onsite.systemdesign.routes.Evidence;

/// A prediction from its field, or what an older interview noted in a message. The names of the records and their
/// components are part of the data format.
public sealed interface Observation {
    /// What they expect a deep dive's simulation to show.
    record Prediction(String dive, String measure, String value, Evidence evidence) implements Observation {}

    /// @param calculation as formulas; empty to clear the estimate
    record Estimate(String id, String calculation, Evidence evidence) implements Observation {}

    /// They described their API or their tables, or dealt with a question before it was asked.
    record Description(String topic, String summary, Evidence evidence) implements Observation {}
}
