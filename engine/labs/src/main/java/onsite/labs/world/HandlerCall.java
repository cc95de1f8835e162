package onsite.labs.world;

import java.util.OptionalInt;

/// One call of a server's handler.
///
/// @param clock the server's local time
/// @param seed for its random numbers
/// @param method [#START] for the constructor
/// @param arguments a JSON list
/// @param room the free bytes on its disk; empty unless that's [full][Fault.Kind#FULL_DISK]
public record HandlerCall(String server, long clock, long seed, String method, String arguments, OptionalInt room) {
    /// The constructor call. Its arguments are the server's name, the names of the others, and its files.
    public static final String START = "(start)";
}
