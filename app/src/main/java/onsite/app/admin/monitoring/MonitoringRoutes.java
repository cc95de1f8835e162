package onsite.app.admin.monitoring;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import onsite.app.platform.submissions.SubmissionService;
import onsite.app.platform.web.JsonResponses;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;

/// Serves `/metrics` and `/health`.
public record MonitoringRoutes(PrometheusMeterRegistry registry, SubmissionService submissions) implements Routes {
    private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";

    @Override
    public void addTo(RoutesConfig routes) {

        routes.get(
                "/metrics",
                context -> context.contentType(PROMETHEUS_TEXT).result(registry.scrape()),
                RouteAccess.ADMINISTRATOR);
        routes.get("/health", this::health, RouteAccess.ANYONE);
    }

    /// A server without workers or a database is still up: restarting it wouldn't bring them back.
    private void health(Context context) {
        ObjectNode json = JsonResponses.object().put("status", "up").put("judging", submissions.underWay());
        submissions.workers().ifPresent(available -> {
            json.put("workers", available.workers().size());
            available.warning().ifPresent(warning -> json.put("warning", warning));
            if (!available.faults().isEmpty()) {
                available.faults().forEach(json.putArray("faults")::add);
            }
        });
        JsonResponses.send(context, json);
    }
}
