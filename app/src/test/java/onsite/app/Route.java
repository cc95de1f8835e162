package onsite.app;

import io.javalin.router.InternalRouter;
import io.javalin.security.Roles;
import io.javalin.security.RouteRole;
import io.javalin.websocket.WsHandlerType;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Something that a server answers, as its router has it.
///
/// @param method `WS` for a WebSocket
public record Route(String method, String path, Set<? extends RouteRole> access) {
    /// Those that only read come first.
    public static List<Route> all(Server server) {
        InternalRouter router = server.web().router();
        Stream<Route> http = router.allHttpHandlers().stream()
                .map(parsed -> parsed.endpoint)
                .filter(each -> each.method.isHttpMethod())
                .map(each -> new Route(
                        each.method.name(),
                        each.path,
                        Optional.ofNullable(each.metadata(Roles.class))
                                .map(Roles::getRoles)
                                .orElse(Set.of())));
        Stream<Route> sockets = router.allWsHandlers().stream()
                .filter(each -> each.getType() == WsHandlerType.WEBSOCKET)
                .map(each -> new Route("WS", each.getPath(), each.getRoles()));
        return Stream.concat(http, sockets)
                .sorted(Comparator.comparing(route -> !route.reads()))
                .toList();
    }

    public boolean reads() {
        return method.equals("GET") || method.equals("WS");
    }

    @Override
    public String toString() {
        return method + " " + path;
    }
}
