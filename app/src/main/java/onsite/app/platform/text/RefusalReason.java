package onsite.app.platform.text;

/// The kinds of [RefusalException].
public enum RefusalReason {
    /// The request can't be parsed.
    MALFORMED,
    NOT_SIGNED_IN,
    FORBIDDEN,
    NOT_FOUND,
    /// The current state doesn't allow it.
    CONFLICT,
    /// It existed, but was withdrawn or has expired.
    GONE,
    /// An upload doesn't declare its size.
    UNKNOWN_LENGTH,
    TOO_LARGE,
    /// The request names a host that this server isn't.
    WRONG_HOST,
    /// A value is missing or invalid.
    INVALID,
    /// A rate limit or quota is used up.
    TOO_MANY,
    /// Onsite or its content is at fault.
    BROKEN,
    OTHER_SERVER_FAILED,
    /// Onsite can't do it right now.
    UNAVAILABLE,
    CANNOT_STORE
}
