package onsite.app.platform.web;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.Servlet;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Hot reload for development: serves each request from the latest [RouteTable], because Javalin's routes can't change
/// after startup. WebSockets and assets bypass it: checking for changes is too slow to do for each of a page's forty
/// files.
final class HotReloadFilter implements Filter {
    private final Supplier<RouteTable> latest;
    private final Function<RouteTable, Servlet> serving;
    private @Nullable Served served;

    private record Served(RouteTable site, Servlet servlet) {}

    /// @param latest returns the same site until something has changed
    HotReloadFilter(Supplier<RouteTable> latest, Function<RouteTable, Servlet> serving) {
        this.latest = latest;
        this.serving = serving;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain next)
            throws IOException, ServletException {
        if (request instanceof HttpServletRequest http
                && (http.getRequestURI().startsWith("/assets/")
                        || "websocket".equalsIgnoreCase(http.getHeader("Upgrade")))) {
            next.doFilter(request, response);
        } else {
            servlet().service(request, response);
        }
    }

    private synchronized Servlet servlet() {
        RouteTable site = latest.get();
        if (served == null || !served.site().equals(site)) {
            served = new Served(site, serving.apply(site));
        }
        return served.servlet();
    }
}
