package onsite.labs.world;

import java.util.List;
import java.util.stream.IntStream;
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

    /// Returns the same request for every server, each from a different client.
    public static List<ClientRequest> toEach(int servers, int firstClient, String method, Object... arguments) {
        return IntStream.range(0, servers)
                .mapToObj(i -> of(0, firstClient + i, "n" + (i + 1), method, arguments))
                .toList();
    }

    public boolean is(String wanted) {
        return method.equals(wanted);
    }

    /// Returns an argument as a string.
    public String argument(int index) {
        return String.valueOf(arguments.get(index));
    }

    public int number(int index) {
        return Integer.parseInt(argument(index));
    }

    public ClientRequest with(Object... otherArguments) {
        return of(at, client, server, method, otherArguments);
    }

    /// Returns another request from the same client to the same server.
    public ClientRequest calling(String otherMethod, Object... otherArguments) {
        return of(at, client, server, otherMethod, otherArguments);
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
