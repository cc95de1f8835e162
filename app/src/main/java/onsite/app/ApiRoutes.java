package onsite.app;

import io.javalin.config.RoutesConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import onsite.app.coding.CatalogRoutes;
import onsite.app.coding.DraftRoutes;
import onsite.app.coding.SubmissionRoutes;
import onsite.app.context.AppContext;
import onsite.app.submissions.SubmissionService;
import onsite.app.web.JsonResponses;
import onsite.app.web.RouteAccess;
import onsite.app.web.Routes;

/// Registers the JSON API, `/metrics` and `/health`.
public final class ApiRoutes implements Routes {
    private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";

    private final List<Routes> parts;
    private final PrometheusMeterRegistry registry;
    private final SubmissionService submissions;

    ApiRoutes(AppContext app, PrometheusMeterRegistry registry) {
        this.registry = registry;
        this.submissions = app.submissions();
        this.parts = List.of(new CatalogRoutes(app), new SubmissionRoutes(app), new DraftRoutes(app));
    }

    @Override
    public void addTo(RoutesConfig routes) {
        parts.forEach(part -> part.addTo(routes));
        routes.get(
                "/metrics",
                context -> context.contentType(PROMETHEUS_TEXT).result(registry.scrape()),
                RouteAccess.ADMINISTRATOR);
        routes.get(
                "/health",
                context -> JsonResponses.send(
                        context, JsonResponses.object().put("status", "up").put("judging", submissions.underWay())),
                RouteAccess.ANYONE);
    }
}
