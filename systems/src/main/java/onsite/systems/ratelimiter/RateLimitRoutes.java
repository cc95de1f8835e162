package onsite.systems.ratelimiter;

import io.javalin.http.Context;
import java.util.Optional;
import onsite.systems.blocks.http.JsonServer;
import onsite.systems.blocks.http.Response;
import onsite.systems.blocks.ratelimit.Decision;
import org.jspecify.annotations.Nullable;

/// The two entry points: services call `POST /check` before they do something expensive, and all other requests are
/// proxied to the upstream server.
record RateLimitRoutes(Rules rules, RateLimitDecider gate, Proxy proxy) {
    /// @param key the client, such as a user, an address or an API key
    /// @param path the requested path; the rules may depend on it
    record Question(@Nullable String key, @Nullable String path) {}

    /// @param waitMillis how long a leaky bucket wants the caller to delay the request
    record Answer(boolean allowed, long remaining, long retryAfterMillis, long waitMillis) {}

    private static final int KEY_LENGTH_MAX = 200;

    void check(Context http) {
        var question = JsonServer.read(http, Question.class);
        String key = question.key;
        if (key == null || key.isBlank() || key.length() > KEY_LENGTH_MAX) {
            JsonServer.send(http, Response.error(400, "key must have 1 to 200 characters."));
            return;
        }
        Decision decision = decide(http, Optional.ofNullable(question.path).orElse("/"), key);
        var answer = new Answer(
                decision.allowed(), decision.remaining(), decision.retryAfterMillis(), decision.waitMillis());
        JsonServer.send(http, Response.json(decision.allowed() ? 200 : 429, answer));
    }

    void pass(Context http) {
        // Whoever can invent keys can invent a new one for each request. In production, check the
        // key first, and limit requests with bad keys by address.
        String client = Optional.ofNullable(http.header("X-Api-Key")).orElse(http.ip());
        Decision decision = decide(http, http.path(), client);
        if (decision.allowed()) {
            proxy.forward(http, decision.waitMillis());
        } else {
            JsonServer.send(http, Response.error(429, "Too many requests. Try again later."));
        }
    }

    /// Also sets the RateLimit headers, so that a polite client slows down before it's rejected. See
    /// draft-ietf-httpapi-ratelimit-headers.
    private Decision decide(Context http, String path, String client) {
        Rules.Rule rule = rules.find(path, client);
        Decision decision = gate.decide(rule.countsOf(client), rule.limiter());
        var limit = rule.limiter().limit();
        String policy = '"' + rule.path() + '"';
        long window = Math.ceilDiv(limit.periodMillis(), 1000);
        http.header("RateLimit-Policy", policy + ";q=" + limit.requests() + ";w=" + window);
        String left = policy + ";r=" + decision.remaining();
        if (decision.allowed()) {
            http.header("RateLimit", left);
        } else {
            long seconds = Math.ceilDiv(decision.retryAfterMillis(), 1000);
            http.header("RateLimit", left + ";t=" + seconds);
            http.header("Retry-After", String.valueOf(seconds));
        }
        return decision;
    }
}
