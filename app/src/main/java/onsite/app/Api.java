package onsite.app;

import io.javalin.config.RoutesConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import onsite.app.coding.CatalogRoutes;
import onsite.app.coding.DraftRoutes;
import onsite.app.coding.SubmissionRoutes;
import onsite.app.desk.House;
import onsite.app.submissions.Submissions;
import onsite.app.web.Access;
import onsite.app.web.Json;
import onsite.app.web.Routes;

/// Registers the JSON API, `/metrics` and `/health`.
public final class Api implements Routes {
    private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";

    private final List<Routes> parts;
    private final PrometheusMeterRegistry registry;
    private final Submissions submissions;

    Api(House house, PrometheusMeterRegistry registry) {
        this.registry = registry;
        this.submissions = house.submissions();
        this.parts = List.of(new CatalogRoutes(house), new SubmissionRoutes(house), new DraftRoutes(house));
    }

    @Override
    public void addTo(RoutesConfig routes) {
        parts.forEach(part -> part.addTo(routes));
        routes.get(
                "/metrics",
                context -> context.contentType(PROMETHEUS_TEXT).result(registry.scrape()),
                Access.ADMINISTRATOR);
        routes.get(
                "/health",
                context ->
                        Json.answer(context, Json.object().put("status", "up").put("judging", submissions.underWay())),
                Access.ANYONE);
    }
}
