package onsite.debrief;

import onsite.exercise.KebabCaseEnum;

/// Who read a round. The components are part of the data format.
///
/// @param name of the model or the app; may be empty
public record Reader(Delivery delivery, String name) {
    /// How the request reached the reader.
    public enum Delivery implements KebabCaseEnum {
        /// The server in Setup.
        SERVER,
        /// An app, through the Model Context Protocol.
        MCP,
        /// Copy and paste.
        CHAT,
        FRIEND
    }

    /// Such as `a chat`, for the candidate and for others.
    public String words() {
        return switch (delivery) {
            case SERVER -> name.isEmpty() ? "the model in Setup" : name;
            case MCP -> "an assistant app";
            case CHAT -> "a chat";
            case FRIEND -> "a friend";
        };
    }
}
