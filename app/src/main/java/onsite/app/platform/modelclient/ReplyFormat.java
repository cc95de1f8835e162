package onsite.app.platform.modelclient;

/// The kind of reply that a request asks for.
public enum ReplyFormat {
    TEXT,
    /// Any JSON object.
    JSON,
    /// An interviewer's turn. It has a schema, and the candidate is waiting, so the model shouldn't think long.
    TURN
}
