package stage;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import shop.Telemetry;

/// The load balancer: it passes each request to the next server, and starts its trace.
final class Balancer {
    private static final int PATIENCE_MILLIS = 5_000;

    record Answer(int status, String body) {}

    private final Servers servers;
    private final Telemetry telemetry = new Telemetry("balancer", "balancer", "");
    private final Map<String, AtomicInteger> turns =
            Map.of("catalog", new AtomicInteger(), "orders", new AtomicInteger());

    /// For each client with a limit, the last second in which it got through.
    private final Map<String, AtomicLong> limited = new ConcurrentHashMap<>();

    Balancer(Servers servers) {
        this.servers = servers;
    }

    String limit(String client, boolean on) {
        if (on
                ? limited.putIfAbsent(client, new AtomicLong()) != null
                : limited.remove(client) == null) {
            throw new Supervisor.Refusal(
                    client + (on ? " already has a limit." : " has no limit."));
        }
        return on
                ? "Limited " + client + " to one request a second."
                : "Removed the limit for " + client + ".";
    }

    /// @param form for an order; empty for a page
    Answer send(String client, String path, String form) {
        String route =
                (form.isEmpty() ? "GET /" : "POST /") + path.substring(1).split("[/?]", -1)[0];
        String service = form.isEmpty() ? "catalog" : "orders";
        try (var span = telemetry.begin(route, null)) {
            span.put("url.path", path).put("client.address", client).put("upstream", service);
            Answer answer = forward(client, service, path, form, span);
            span.put("http.response.status_code", answer.status());
            return answer;
        }
    }

    private Answer forward(
            String client, String service, String path, String form, Telemetry.Span span) {
        AtomicLong last = limited.get(client);
        long second = System.currentTimeMillis() / 1_000;
        if (last != null && last.getAndSet(second) == second) {
            return new Answer(429, "");
        }
        var ready = List.copyOf(servers.serving(service).entrySet());
        if (ready.isEmpty()) {
            telemetry.error("No server of " + service + " is ready");
            return new Answer(503, "");
        }
        var server = ready.get(Math.floorMod(turns.get(service).getAndIncrement(), ready.size()));
        span.put("upstream", server.getKey());
        try {
            return call(server.getValue() + path, form, span.traceparent());
        } catch (SocketTimeoutException e) {
            telemetry.error("A server of " + service + " didn't answer within 5 seconds");
            return new Answer(504, "");
        } catch (IOException e) {
            telemetry.error("A server of " + service + " closed the connection");
            return new Answer(502, "");
        }
    }

    private static Answer call(String address, String form, String traceparent) throws IOException {
        var connection = (HttpURLConnection) URI.create(address).toURL().openConnection();
        connection.setConnectTimeout(PATIENCE_MILLIS);
        connection.setReadTimeout(PATIENCE_MILLIS);
        connection.setRequestProperty("traceparent", traceparent);
        if (!form.isEmpty()) {
            connection.setDoOutput(true);
            try (var output = connection.getOutputStream()) {
                output.write(form.getBytes(StandardCharsets.UTF_8));
            }
        }
        int status = connection.getResponseCode();
        try (var input = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            return new Answer(
                    status,
                    input == null ? "" : new String(input.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
