package onsite.systems.ratelimiter;

import io.javalin.http.Context;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import onsite.systems.blocks.http.JsonServer;
import onsite.systems.blocks.http.Response;

/// Forwards requests to the upstream server. It's non-blocking, so a slow upstream doesn't slow down our other
/// requests.
///
/// @param upstream the server behind us, such as `http://localhost:3000`. Without one, we reply ourselves, so
///     that you can try out the limits.
record Proxy(Optional<String> upstream) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// Hop-by-hop headers (RFC 9110, section 7.6.1), and those that we set ourselves.
    private static final Set<String> NOT_FORWARDED = Set.of(
            "connection",
            "content-length",
            "expect",
            "host",
            "keep-alive",
            "proxy-connection",
            "te",
            "trailer",
            "transfer-encoding",
            "upgrade");

    /// It loads all of TLS, so only a server with an upstream creates it.
    private static final class Shared {
        static final HttpClient CLIENT =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    /// @param waitMillis how long to hold the request back
    void forward(Context http, long waitMillis) {
        if (upstream.isEmpty() && waitMillis == 0) {
            reply(http); // nothing to wait for, so no other thread needs to take over
            return;
        }
        Executor later = CompletableFuture.delayedExecutor(waitMillis, TimeUnit.MILLISECONDS);
        var turn = CompletableFuture.runAsync(() -> {}, later);
        if (upstream.isEmpty()) {
            http.future(() -> turn.thenRun(() -> reply(http)));
            return;
        }
        String query =
                Optional.ofNullable(http.queryString()).map(text -> "?" + text).orElse("");
        try {
            // Not URI.resolve: it would follow a path such as //example.com to another server.
            var target = new URI(upstream.get() + http.req().getRequestURI() + query);
            http.future(() -> turn.thenCompose(_ -> send(http, target)));
        } catch (URISyntaxException e) {
            JsonServer.send(http, Response.error(400, "This address isn't valid."));
        }
    }

    private static void reply(Context http) {
        JsonServer.send(http, Response.json(200, Map.of("path", http.path())));
    }

    private CompletableFuture<Void> send(Context http, URI target) {
        var original = http.req();
        var request = HttpRequest.newBuilder(target)
                .timeout(TIMEOUT)
                .method(original.getMethod(), HttpRequest.BodyPublishers.ofByteArray(http.bodyAsBytes()));
        for (String name : Collections.list(original.getHeaderNames())) {
            if (isForwarded(name)) {
                Collections.list(original.getHeaders(name)).forEach(value -> request.header(name, value));
            }
        }
        request.header("X-Forwarded-For", http.ip());
        return Shared.CLIENT
                .sendAsync(request.build(), HttpResponse.BodyHandlers.ofInputStream())
                .thenAccept(response -> copy(response, http))
                .exceptionally(_ -> {
                    JsonServer.send(http, Response.error(502, "The server behind us didn't respond."));
                    return null;
                });
    }

    private static void copy(HttpResponse<InputStream> from, Context http) {
        var to = http.res();
        to.setStatus(from.statusCode());
        from.headers().map().forEach((name, values) -> {
            if (isForwarded(name)) {
                values.forEach(value -> to.addHeader(name, value));
            }
        });
        try (InputStream body = from.body()) {
            body.transferTo(to.getOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isForwarded(String header) {
        return !NOT_FORWARDED.contains(header.toLowerCase(Locale.ROOT));
    }
}
