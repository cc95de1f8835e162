package onsite.app.platform.web;

import io.javalin.security.RouteRole;

/// The permission that a route requires on a group's server. Pass one after the handler; a route without one is for
/// every member. Single-user mode serves only its owner, and ignores this.
public enum RouteAccess implements RouteRole {
    /// Also people who aren't signed in. The route has to check a secret of its own.
    ANYONE,
    /// Teachers and administrators.
    TEACHER,
    ADMINISTRATOR,
    /// Disabled on a group's server, because the route acts on the host machine.
    OWN_COMPUTER
}
