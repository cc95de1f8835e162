package onsite.app.group.people;

import io.javalin.config.RoutesConfig;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.web.GroupInfo;
import onsite.app.platform.web.Routes;

/// Registers the auth filter and all account routes. Add it before all other routes.
public record AuthRoutes(AppContext app, GroupInfo group, Optional<OidcProvider> provider) implements Routes {
    @Override
    public void addTo(RoutesConfig routes) {
        var auth = new AuthService(app.store(), app.clock());
        List.of(
                        new AuthFilter(group, new MemberStore(app.store()), app.clock(), new SignedOutPage(app)),
                        new ConcurrentRequestLimiter(),
                        new SignInPages(app, auth, provider),
                        new OidcRoutes(provider, auth),
                        new AccountPages(app, auth),
                        new MemberPages(app, auth),
                        new ClassroomPages(app))
                .forEach(part -> part.addTo(routes));
    }
}
