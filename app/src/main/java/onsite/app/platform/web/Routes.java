package onsite.app.platform.web;

import io.javalin.config.RoutesConfig;

/// A feature's set of HTTP routes, for pages or the API.
@FunctionalInterface
public interface Routes {
    void addTo(RoutesConfig routes);
}
