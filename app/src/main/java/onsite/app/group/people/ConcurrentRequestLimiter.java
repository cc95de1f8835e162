package onsite.app.group.people;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.Routes;

/// Limits the concurrent requests of each member or round guest, so that nobody exhausts the server's threads or fills
/// the sandbox's queue. Add it after the [AuthFilter]. Thread-safe.
final class ConcurrentRequestLimiter implements Routes {
    private static final String ATTRIBUTE = "onsite.open";

    private final Map<Key, Integer> open = new ConcurrentHashMap<>();

    private enum Sort {
        /// Form posts get a low limit, because some run code or a simulation on this server, not on a worker.
        FORM(8),
        /// A script may wait for the verdict on every submission that it can have in the queue.
        OTHER(128);

        private final int most;

        Sort(int most) {
            this.most = most;
        }
    }

    private record Key(Object who, Sort sort) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.beforeMatched(context -> who(context).ifPresent(who -> enter(context, who)));
        routes.after(this::leave);
    }

    /// The rate-limiting key: the member, or for a guest the id in the path.
    private static Optional<Object> who(Context context) {
        return RequestIdentity.of(context)
                .member()
                .<Object>map(member -> member.person())
                .or(() -> Optional.ofNullable(context.pathParamMap().get("id")));
    }

    private void enter(Context context, Object who) {
        boolean form =
                context.method().equals(HandlerType.POST) && !context.path().startsWith("/api/");
        var key = new Key(who, form ? Sort.FORM : Sort.OTHER);
        context.attribute(ATTRIBUTE, key);
        if (open.merge(key, 1, Integer::sum) > key.sort().most) {
            throw Refusals.tooMany(
                    "Too many requests",
                    "Onsite is still working on your earlier requests, and takes " + key.sort().most
                            + " at once. Try again in a moment.");
        }
    }

    private void leave(Context context) {
        if (context.attribute(ATTRIBUTE) instanceof Key key) {
            open.computeIfPresent(key, (_, count) -> count > 1 ? count - 1 : null);
        }
    }
}
