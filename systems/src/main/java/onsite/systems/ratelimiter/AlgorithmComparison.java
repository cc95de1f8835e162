package onsite.systems.ratelimiter;

import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import onsite.systems.blocks.http.JsonServer;
import onsite.systems.blocks.http.Response;
import onsite.systems.blocks.ratelimit.Decision;
import onsite.systems.blocks.ratelimit.Limit;
import onsite.systems.blocks.ratelimit.Limiter;
import org.jspecify.annotations.Nullable;

/// Replays the same requests through all four algorithms, side by side. No real time passes.
final class AlgorithmComparison {
    /// @param at when the requests come, in milliseconds
    record Requests(@Nullable String limit, @Nullable List<Long> at) {}

    /// @param through when the allowed requests go on to the upstream server, in milliseconds
    record Result(int allowed, List<Long> through) {}

    private static final int REQUESTS_MAX = 10_000;

    private AlgorithmComparison() {}

    static void compare(Context http) {
        var requests = JsonServer.read(http, Requests.class);
        if (requests.limit == null
                || requests.at == null
                || requests.at.size() > REQUESTS_MAX
                || requests.at.stream().anyMatch(at -> at == null || at < 0)) {
            JsonServer.send(
                    http,
                    Response.error(
                            400,
                            "Send a limit, such as 10/10s, and up to 10,000 times at which requests"
                                    + " come, in milliseconds."));
            return;
        }
        try {
            Limit limit = Limit.parse(requests.limit);
            var times = requests.at.stream().sorted().toList();
            Map<String, Result> results = new LinkedHashMap<>();
            for (String algorithm : Limiter.ALGORITHMS) {
                results.put(algorithm, replay(Limiter.of(algorithm, limit), times));
            }
            JsonServer.send(http, Response.json(200, results));
        } catch (IllegalArgumentException e) {
            JsonServer.send(http, Response.error(400, String.valueOf(e.getMessage())));
        }
    }

    private static Result replay(Limiter limiter, List<Long> times) {
        List<Long> state = List.of();
        var through = new ArrayList<Long>();
        for (long now : times) {
            Decision decision = limiter.decide(state, now);
            if (decision.allowed()) {
                state = decision.state();
                through.add(now + decision.waitMillis());
            }
        }
        return new Result(through.size(), through);
    }
}
