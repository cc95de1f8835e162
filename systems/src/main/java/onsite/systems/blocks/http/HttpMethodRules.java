package onsite.systems.blocks.http;

import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.javalin.router.InternalRouter;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.util.EnumSet;
import java.util.stream.Collectors;

/// Two rules of HTTP that Javalin leaves to us: `HEAD` gets the status and headers of `GET` (RFC
/// 9110, section 9.3.2), and a 405 lists the methods that work (section 15.5.6).
public final class HttpMethodRules {
    private final InternalRouter router;

    /// Sends `HEAD` to the route for `GET`, unless it has one of its own. Jetty drops the body.
    public HttpMethodRules(JavalinConfig config) {
        router = config.unsafe.internalRouter;
        config.http.prefer405over404 = true;
        Filter head = (request, response, chain) -> chain.doFilter(routed((HttpServletRequest) request), response);
        config.jetty.modifyServletContextHandler(
                context -> context.addFilter(head, "/*", EnumSet.of(DispatcherType.REQUEST)));
    }

    private HttpServletRequest routed(HttpServletRequest request) {
        if (!request.getMethod().equals("HEAD")
                || router.hasHttpHandlerEntry(HandlerType.HEAD, request.getRequestURI())) {
            return request;
        }
        return new HttpServletRequestWrapper(request) {
            @Override
            public String getMethod() {
                return "GET";
            }
        };
    }

    /// Sets the header `Allow`.
    ///
    /// @return its value, such as `GET, HEAD, PUT`
    public String allow(Context http) {
        String allowed = HandlerType.values().stream()
                .filter(method -> method.isHttpMethod() && works(method, http.path()))
                .map(HandlerType::name)
                .sorted()
                .collect(Collectors.joining(", "));
        http.header("Allow", allowed);
        return allowed;
    }

    private boolean works(HandlerType method, String path) {
        return router.hasHttpHandlerEntry(method, path)
                || (method.equals(HandlerType.HEAD) && works(HandlerType.GET, path));
    }
}
