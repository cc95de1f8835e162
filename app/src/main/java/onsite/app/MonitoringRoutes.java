package onsite.app;

import io.javalin.config.RoutesConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import onsite.app.submissions.SubmissionService;
import onsite.app.web.JsonResponses;
import onsite.app.web.RouteAccess;
import onsite.app.web.Routes;

/// Serves `/metrics` and `/health`.
record MonitoringRoutes(PrometheusMeterRegistry registry, SubmissionService submissions) implements Routes {
    private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";

    @Override
    public void addTo(RoutesConfig routes) {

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
