package onsite.app.platform.context;

import io.javalin.http.Context;

/// Handles a request on behalf of its user. [AppContext#withUser] turns it into a route's handler.
@FunctionalInterface
public interface UserHandler {
    void handle(UserContext user, Context context) throws Exception;
}
