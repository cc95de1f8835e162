package onsite.systems.blocks.redis;

/// A client error. The message starts with a Redis error code, such as `ERR`.
public final class Refused extends RuntimeException {
    public Refused(String message) {
        super(message, null, false, false);
    }

    public static Refused syntax() {
        return new Refused("ERR syntax error");
    }

    /// @param name such as `get` or `client|setname`
    public static Refused wrongNumber(String name) {
        return new Refused("ERR wrong number of arguments for '" + name + "' command");
    }

    public String reply() {
        return Reply.error(String.valueOf(getMessage()));
    }
}
