package onsite.app.platform.modelclient;

/// The kind of reply that a request asks for.
public enum ReplyFormat {
    TEXT,
    /// Any JSON object.
    JSON
}
