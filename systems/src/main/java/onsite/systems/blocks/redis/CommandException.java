package onsite.systems.blocks.redis;

/// A client error. The message starts with a Redis error code, such as `ERR`.
public final class CommandException extends RuntimeException {
    public CommandException(String message) {
        super(message, null, false, false);
    }

    public static CommandException syntax() {
        return new CommandException("ERR syntax error");
    }

    /// @param name such as `get` or `client|setname`
    public static CommandException wrongNumber(String name) {
        return new CommandException("ERR wrong number of arguments for '" + name + "' command");
    }

    public String reply() {
        return Reply.error(String.valueOf(getMessage()));
    }
}
