package onsite.systems.ratelimiter;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import onsite.systems.blocks.http.PooledHttpClient;
import onsite.systems.run.Traffic;
import onsite.systems.run.WarmUp;

/// The rate limiter's load generator: 200 clients that send about the same number of requests each, or one that sends
/// all of them. They share their connections, so that each client's requests reach all servers. A rejected request
/// counts as failed.
public final class RateLimiterClients implements Traffic {
    public static final WarmUp WARM_UP = new WarmUp(RateLimiterClients::new);

    private static final int CLIENTS = 200;

    private final PooledHttpClient http;

    public RateLimiterClients(List<Integer> ports) {
        http = new PooledHttpClient(ports.getFirst());
    }

    @Override
    public void request(boolean hot) throws IOException {
        int client = hot ? 0 : ThreadLocalRandom.current().nextInt(CLIENTS);
        http.get("/", "X-Api-Key: client-" + client);
    }

    @Override
    public void close() {
        http.close();
    }
}
