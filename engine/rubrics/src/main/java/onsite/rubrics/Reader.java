package onsite.rubrics;

import onsite.exercise.KebabCaseEnum;

/// Who read an answer. The components are part of the data format.
///
/// @param name of the model or the app; may be empty
public record Reader(Delivery delivery, String name) {
    /// How the request reached the reader.
    public enum Delivery implements KebabCaseEnum {
        /// The server in Setup, which passed the whole exam.
        SERVER,
        /// An app, through the Model Context Protocol.
        MCP,
        /// Copy and paste.
        CHAT,
        FRIEND
    }
}
