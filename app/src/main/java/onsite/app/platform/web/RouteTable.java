package onsite.app.platform.web;

import java.util.List;

/// All of the server's routes, and its error page.
public record RouteTable(List<Routes> routes, ErrorPage errorPage) {
    public RouteTable {
        routes = List.copyOf(routes);
    }
}
