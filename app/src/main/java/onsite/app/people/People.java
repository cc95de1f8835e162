package onsite.app.people;

import io.javalin.config.RoutesConfig;
import java.util.List;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.web.Group;
import onsite.app.web.Routes;

/// Registers the auth filter and all account routes. Add it before all other routes.
public record People(House house, Group group, Optional<Provider> provider) implements Routes {
    @Override
    public void addTo(RoutesConfig routes) {
        var credentials = new Credentials(house.store(), house.clock());
        List.of(
                        new Gate(group, house.store().members(), house.clock()),
                        new OpenRequests(),
                        new SignInPages(house, credentials, provider),
                        new ProviderPages(provider, credentials),
                        new AccountPages(house, credentials),
                        new MemberPages(house, credentials))
                .forEach(part -> part.addTo(routes));
    }
}
