package onsite.app.web;

import java.util.List;

/// All of the server's routes, and its error page.
public record Site(List<Routes> routes, ErrorPage errorPage) {
    public Site {
        routes = List.copyOf(routes);
    }
}
