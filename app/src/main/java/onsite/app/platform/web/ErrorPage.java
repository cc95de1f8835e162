package onsite.app.platform.web;

import io.javalin.http.Context;

/// Renders an error as HTML for browsers. Scripts get JSON problem details instead.
@FunctionalInterface
public interface ErrorPage {
    void show(Context context, ProblemDetail problem);
}
