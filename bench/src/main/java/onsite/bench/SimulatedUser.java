package onsite.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import onsite.bench.LoadTestStats.Span;

/// A simulated user in the load test, who sends what a browser sends. As behind a load balancer, each request goes to a
/// random server, and fails over to the other. After a 503, the user retries a second later, and that time counts.
final class SimulatedUser {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final HttpClient http;
    private final List<String> servers;
    private final LoadTestStats stats;
    private final Queue<Submitted> submitted = new ConcurrentLinkedQueue<>();
    private final Map<String, Saved> saved = new HashMap<>();
    private String cookie = "none=";
    private int edits;

    private record Submitted(String id, String source, String verdict) {}

    /// @param kills the number of nodes killed before it was sent
    private record Saved(String source, long version, int kills) {}

    SimulatedUser(HttpClient http, List<String> servers, LoadTestStats stats) {
        this.http = http;
        this.servers = servers;
        this.stats = stats;
    }

    void join(String invitation, int number) throws IOException, InterruptedException {
        String form = "name=Student+%d&email=student%d%%40example.org&password=%s"
                .formatted(number, number, Long.toHexString(System.nanoTime()) + "-crowd-test");
        cookie = send(
                        invitation,
                        303,
                        it -> it.header("Content-Type", "application/x-www-form-urlencoded")
                                .POST(BodyPublishers.ofString(form)))
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow(() -> new IOException("joining set no cookie"))
                .replaceFirst(";.*", "");
    }

    /// @param fields URL-encoded
    void post(String path, String fields) throws IOException, InterruptedException {
        send(
                path,
                303,
                it -> it.header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString(fields)));
    }

    /// Returns once it's judged and explained.
    ///
    /// @return its id
    String submit(String problem, String language, String source) throws IOException, InterruptedException {
        var body = Map.of("problem", problem, "language", language, "source", source);
        return send("POST", "/api/v1/submissions", 200, body).path("id").asText();
    }

    void open(String path) throws IOException, InterruptedException {
        long began = System.nanoTime();
        send(path, 200, it -> it.header("Accept", "text/html"));
        stats.pages.add(Span.since(path, began));
    }

    String get(String path) throws IOException, InterruptedException {
        return send(path, 200, it -> it).body();
    }

    /// Asks one server, once. Empty if it's down.
    Optional<String> getFrom(int server, String path) throws InterruptedException {
        try {
            HttpResponse<String> response = http.send(request(server, path).build(), BodyHandlers.ofString());
            return response.statusCode() == 200 ? Optional.of(response.body()) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// If a node was killed since the last save, this first checks that the draft survived.
    synchronized void save(RightAndWrongSolution work) throws IOException, InterruptedException {
        String path = "/api/v1/drafts/" + work.problem() + "/" + work.language().id();
        Saved last = saved.get(path);
        int kills = stats.kills.get();
        if (last != null && last.kills() != kills) {
            check(path, last);
        }
        String source = work.source(false);
        long base = last == null ? 0 : last.version();
        var body = Map.of("source", source, "writer", "crowd", "edit", ++edits, "base", base);
        long began = System.nanoTime();
        JsonNode answer = send("PUT", path, 200, body);
        stats.drafts.add(Span.since(path, began));
        saved.put(path, new Saved(source, answer.path("version").asLong(), kills));
    }

    /// Waits for the explanation, but only the time to the verdict counts.
    void submit(RightAndWrongSolution work, boolean right) throws IOException, InterruptedException {
        String source = work.source(right);
        String language = work.language().id();
        long began = System.nanoTime();
        var body = Map.of("problem", work.problem(), "language", language, "source", source);
        String id = send("POST", "/api/v1/submissions?wait=false", 202, body)
                .path("id")
                .asText();
        var one = new Submitted(id, source, right ? "AC" : "WA");
        submitted.add(one);
        boolean seen = false;
        while (System.nanoTime() - began < PATIENCE.toNanos()) {
            var request =
                    request(pick(), "/api/v1/submissions/" + id + "/events").build();
            try (Stream<String> stream =
                    http.send(request, BodyHandlers.ofLines()).body()) {
                for (Iterator<String> lines = stream.iterator(); lines.hasNext(); ) {
                    String event = lines.next();
                    if (event.matches("event: (explaining|verdict)") && lines.hasNext()) {
                        compare(one, JSON.readTree(lines.next().substring("data: ".length())));
                        if (!seen) {
                            stats.verdicts.add(Span.since(language, began));
                        }
                        seen = true;
                        if (event.endsWith("verdict")) {
                            return;
                        }
                    }
                }
            } catch (IOException | UncheckedIOException e) {
                // The server was killed; a browser reconnects, too.
            }
            Thread.sleep(1000);
        }
        throw new IOException("submission " + id + " got no judgement");
    }

    private void compare(Submitted one, JsonNode judgement) {
        if (!judgement.path("verdict").asText().equals(one.verdict())) {
            stats.faults.add("submission %s (%s, %s) is %s instead of %s: %s"
                    .formatted(
                            one.id(),
                            judgement.path("problem").asText(),
                            judgement.path("language").asText(),
                            judgement.path("verdict").asText(),
                            one.verdict(),
                            judgement.path("failure").path("message").asText()));
        }
    }

    /// Reads back every confirmed submission, and the last confirmed text of every editor.
    synchronized void checkAll() throws IOException, InterruptedException {
        for (Submitted one : submitted) {
            JsonNode stored = JSON.readTree(get("/api/v1/submissions/" + one.id()));
            compare(one, stored);
            if (!stored.path("files").elements().next().asText().equals(one.source())) {
                stats.faults.add("submission " + one.id() + " has other code");
            }
            stats.submissionsChecked.incrementAndGet();
        }
        for (var each : saved.entrySet()) {
            check(each.getKey(), each.getValue());
        }
    }

    private void check(String path, Saved last) throws IOException, InterruptedException {
        if (!JSON.readTree(get(path)).path("source").asText().equals(last.source())) {
            stats.faults.add("version " + last.version() + " of " + path + " is lost");
        }
        stats.draftsChecked.incrementAndGet();
    }

    private JsonNode send(String method, String path, int status, Map<String, ?> body)
            throws IOException, InterruptedException {
        var text = BodyPublishers.ofString(JSON.writeValueAsString(body));
        return JSON.readTree(send(
                        path,
                        status,
                        it -> it.header("Content-Type", "application/json").method(method, text))
                .body());
    }

    private HttpResponse<String> send(String path, int status, UnaryOperator<HttpRequest.Builder> more)
            throws IOException, InterruptedException {
        long first = System.nanoTime();
        for (int server = pick(), tries = 1; System.nanoTime() - first < PATIENCE.toNanos(); server++, tries++) {
            long began = System.nanoTime();
            HttpResponse<String> response;
            try {
                response = http.send(more.apply(request(server, path)).build(), BodyHandlers.ofString());
            } catch (IOException e) {
                Thread.sleep(tries % 2 == 0 ? 1000 : 0);
                continue;
            }
            if (response.statusCode() == status) {
                return response;
            }
            if (response.statusCode() == 302) {
                return send(response.headers().firstValue("Location").orElseThrow(), status, more);
            }
            if (response.statusCode() != 503) {
                String body = response.body();
                throw new IOException("%s returns %d: %s"
                        .formatted(path, response.statusCode(), body.substring(0, Math.min(200, body.length()))));
            }
            stats.refusals.add(Span.since(path, began));
            Thread.sleep(1000);
        }
        throw new IOException(path + " got no answer");
    }

    private int pick() {
        return ThreadLocalRandom.current().nextInt(servers.size());
    }

    private HttpRequest.Builder request(int server, String path) {
        return HttpRequest.newBuilder(URI.create(servers.get(server % servers.size()) + path))
                .timeout(PATIENCE)
                .header("Cookie", cookie);
    }
}
