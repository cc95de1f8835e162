package onsite.labs.world;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A planned client request, sent at `at` or as soon as the client's previous request has ended.
///
/// @param client from 1
/// @param server the name of a server or a [Service]
/// @param arguments without the client's address, which the handler gets first
public record Request(int at, int client, String server, String method, List<@Nullable Object> arguments) {
    /// A pseudo-method: the server crashes between two calls, and the client's next request arrives the moment it's
    /// back. Unlike a [Fault], this keeps its place among the requests, however long they take.
    public static final String RESTART = "(restart)";

    public Request {
        arguments = Values.normal(arguments);
    }

    public static Request of(int at, int client, String server, String method, Object... arguments) {
        return new Request(at, client, server, method, List.of(arguments));
    }

    public Request at(int time) {
        return new Request(Math.max(1, time), client, server, method, arguments);
    }

    public Request by(int otherClient) {
        return new Request(at, otherClient, server, method, arguments);
    }

    public Request to(String otherServer) {
        return new Request(at, client, otherServer, method, arguments);
    }
}
