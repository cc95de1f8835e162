package onsite.labs.world;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A planned client request, sent at `at` or as soon as the client's previous request has ended.
///
/// @param client from 1
/// @param server the name of a server or a [SimulatedService]
/// @param arguments without the client's address, which the handler gets first
public record ClientRequest(int at, int client, String server, String method, List<@Nullable Object> arguments) {
    /// A pseudo-method: the server crashes between two calls, and the client's next request arrives the moment it's
    /// back. Unlike a [Fault], this keeps its place among the requests, however long they take.
    public static final String RESTART = "(restart)";

    public ClientRequest {
        arguments = JsonValues.normal(arguments);
    }

    public static ClientRequest of(int at, int client, String server, String method, Object... arguments) {
        return new ClientRequest(at, client, server, method, List.of(arguments));
    }

    public ClientRequest at(int time) {
        return new ClientRequest(Math.max(1, time), client, server, method, arguments);
    }

    public ClientRequest by(int otherClient) {
        return new ClientRequest(at, otherClient, server, method, arguments);
    }

    public ClientRequest to(String otherServer) {
        return new ClientRequest(at, client, otherServer, method, arguments);
    }
}
