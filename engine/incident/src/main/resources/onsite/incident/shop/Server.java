package shop;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Answers requests with a fixed number of threads, as most services do. While all of them are
/// busy, a few more requests wait in a queue, and the rest is turned away.
final class Server {
    private static final int WAITING_MAX = 48;

    /// @param rest what follows the route's path, such as `7` in `/categories/7`
    /// @param fields of the query or the body
    record Request(String rest, Map<String, String> fields) {
        String text(String name) {
            return fields.getOrDefault(name, "");
        }

        int number(String name) {
            return Integer.parseInt(text(name));
        }
    }

    record Response(int status, String body) {}

    interface Route {
        Response answer(Request request) throws Exception;
    }

    private final Settings settings;
    private final Telemetry telemetry;
    private final Map<String, Route> routes = new HashMap<>();
    private final ThreadPoolExecutor threads =
            new ThreadPoolExecutor(
                    1,
                    1,
                    1,
                    TimeUnit.MINUTES,
                    new ArrayBlockingQueue<>(WAITING_MAX),
                    Thread.ofPlatform().name("worker-", 1).factory());
    private HttpServer http;

    Server(Settings settings, Telemetry telemetry) {
        this.settings = settings;
        this.telemetry = telemetry;
    }

    void route(String method, String path, Route route) {
        routes.put(method + " " + path, route);
    }

    /// @return its port
    int start() throws IOException {
        resize();
        settings.onUpdate(this::resize);
        telemetry.gauge("http.server.active_requests", threads::getActiveCount);
        telemetry.gauge("http.server.threads", threads::getMaximumPoolSize);
        telemetry.gauge("http.server.queued_requests", () -> threads.getQueue().size());
        int port = settings.number("port", 0);
        http =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 200);
        http.createContext("/", this::accept);
        http.start();
        return http.getAddress().getPort();
    }

    private void resize() {
        int count = settings.number("threads");
        threads.setMaximumPoolSize(Math.max(count, threads.getCorePoolSize()));
        threads.setCorePoolSize(count);
        threads.setMaximumPoolSize(count);
    }

    private void accept(HttpExchange exchange) throws IOException {
        long arrived = System.nanoTime();
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String form = Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), body);
        try {
            threads.execute(() -> handle(exchange, form, arrived));
        } catch (RejectedExecutionException e) {
            try (var span = begin(exchange)) {
                telemetry.error("All threads are busy, and the queue is full");
                send(exchange, new Response(503, "Please try again in a minute."), span);
            }
        }
    }

    private static String routeOf(HttpExchange exchange) {
        String path = exchange.getRequestURI().getPath();
        int rest = path.indexOf('/', 1);
        return exchange.getRequestMethod() + " " + (rest < 0 ? path : path.substring(0, rest));
    }

    private Telemetry.Span begin(HttpExchange exchange) {
        var span =
                telemetry.begin(
                        routeOf(exchange), exchange.getRequestHeaders().getFirst("traceparent"));
        String caller = exchange.getRequestHeaders().getFirst("X-Caller");
        return caller == null ? span : span.put("client.address", caller);
    }

    private void handle(HttpExchange exchange, String form, long arrived) {
        try (var span = begin(exchange).since(arrived)) {
            telemetry.begin("wait for a thread").since(arrived).close();
            String path = exchange.getRequestURI().getPath();
            var request = new Request(path.substring(path.lastIndexOf('/') + 1), Form.decode(form));
            send(exchange, answer(routeOf(exchange), request), span);
        }
    }

    private Response answer(String name, Request request) {
        try {
            Route route = routes.get(name);
            return route == null
                    ? new Response(404, "There is no such page.")
                    : route.answer(request);
        } catch (Dependency.Unavailable e) {
            telemetry.error(e.getMessage(), e.getCause());
            return new Response(503, "Please try again in a minute.");
        } catch (Exception e) {
            telemetry.error(name + " failed", e);
            return new Response(500, "Something went wrong.");
        }
    }

    private static void send(HttpExchange exchange, Response response, Telemetry.Span span) {
        span.put("http.response.status_code", response.status());
        byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(response.status(), body.length);
            exchange.getResponseBody().write(body);
        } catch (IOException e) {
            span.put("caller.gone", true);
        }
    }

    /// Gives the requests that have begun a moment to finish.
    void stop() throws InterruptedException {
        threads.shutdown();
        threads.awaitTermination(1, TimeUnit.SECONDS);
    }
}
