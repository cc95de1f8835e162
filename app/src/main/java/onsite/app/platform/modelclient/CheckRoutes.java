package onsite.app.platform.modelclient;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;

/// The routes behind `check.jte`, for Setup and for a group's administrators.
///
/// @param address that its form posts to
/// @param page that shows it
public record CheckRoutes(LanguageModels models, String address, String page, RouteAccess access) implements Routes {

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post(address, this::start, access);
        routes.post(address + "/wait", this::await, access);
    }

    private void start(Context context) {
        models.modelToCheck().ifPresent(models.checks()::startUnlessPassed);
        context.redirect(page, HttpStatus.SEE_OTHER);
    }

    private void await(Context context) {
        models.settings().get().map(LanguageModelClient::server).ifPresent(models.checks()::awaitBriefly);
        context.redirect(page, HttpStatus.SEE_OTHER);
    }
}
