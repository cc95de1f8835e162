package onsite.systems.urlshortener;

import java.time.Clock;
import java.util.Optional;
import onsite.systems.blocks.cache.Cache;
import onsite.systems.blocks.counting.BatchedCounter;
import onsite.systems.blocks.http.Response;

/// Sends a visitor from a short code to the link behind it. This is the hot path: people click
/// links far more often than they create them.
record Redirects(Cache<String, Link> cache, LinkStore store, BatchedCounter clicks, Clock clock) {
    Response redirect(String code) {
        Optional<Link> link = cache.get(code, store::find);
        if (link.isEmpty()) {
            return Response.error(404, "No link has this code.");
        }
        if (link.get().expired(clock.instant())) {
            return Response.error(410, "This link has expired.");
        }
        clicks.add(code);
        // Not 301: a browser would remember it and skip us next time, and we'd miss that click.
        return Response.found(link.get().url());
    }
}
