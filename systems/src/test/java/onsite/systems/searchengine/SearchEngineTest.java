package onsite.systems.searchengine;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import onsite.systems.run.LaunchOptions;
import onsite.systems.run.RunningSystem;
import onsite.systems.run.SystemGuide;
import onsite.systems.run.TestPorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Talks to real servers, and kills one with `kill -9`.
@Tag("slow")
class SearchEngineTest {
    private static final int WRITERS = 4;
    private static final int DOCUMENTS = 100; // as many as a search returns

    @TempDir
    private Path folder;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ObjectMapper json = new ObjectMapper();

    @Test
    void findsRanksAndCompletes() throws Exception {
        List<String> withOneServer;
        try (var system = start(1)) {
            put(system, "b", "Trees", "A binary search tree keeps its keys sorted. " + "x ".repeat(99));
            put(system, "c", "Sorting", "Merge sort splits, sorts and merges.");
            put(system, "a", "Searching", "Old text");
            put(system, "a", "Searching", "Binary search halves the range.");
            for (int i = 0; i < 20; i++) {
                put(system, "n" + i, "Number " + i, "keys ".repeat(i % 7) + "and binary numbers");
            }
            var found = search(system, "\"binary search\"");
            assertThat(found.get("total").asInt()).isEqualTo(2);
            assertThat(found.get("partial").asBoolean()).isFalse();
            JsonNode best = found.get("hits").get(0);
            assertThat(best.get("id").asText()).isEqualTo("a");
            assertThat(best.get("title").asText()).isEqualTo("Searching");
            assertThat(best.get("snippet").asText()).isEqualTo("Binary search halves the range");
            assertThat(found.get("hits").get(1).get("snippet").asText())
                    .startsWith("A binary search tree")
                    .endsWith("…");
            assertThat(search(system, "old").get("total").asInt()).isZero();
            assertThat(get(system, "/suggest?q=binary%20sea").body())
                    .isEqualTo("{\"suggestions\":[\"binary search\",\"binary searching\"]}");

            for (String mistake : List.of("/search", "/search?q=%3F", "/search?q=a&limit=0")) {
                var refused = get(system, mistake);
                assertThat(refused.statusCode()).as(mistake).isEqualTo(400);
                assertThat(json.readTree(refused.body()).get("error").asText()).endsWith(".");
            }
            assertThat(send(system, "PUT", "/documents/a", "{}").statusCode()).isEqualTo(400);
            withOneServer = ids(search(system, "binary keys"));
        }
        try (var system = start(3)) {
            assertThat(ids(searchAllShards(system, "/search?q=binary+keys")))
                    .as("three shards rank like one, and found their documents again")
                    .isEqualTo(withOneServer)
                    .hasSize(10);

            everyAcknowledgedDocumentSurvivesAKilledServer(system);
        }
    }

    private void everyAcknowledgedDocumentSurvivesAKilledServer(RunningSystem system) throws Exception {
        var halfway = new CountDownLatch(DOCUMENTS / 4);
        var acknowledged = new ConcurrentLinkedQueue<String>();
        try (var writers = Executors.newFixedThreadPool(WRITERS)) {
            for (int i = 0; i < DOCUMENTS; i++) {
                String id = "new-" + i;
                var _ = writers.submit(() -> {
                    try {
                        put(system, id, "New", "");
                        acknowledged.add(id);
                    } catch (IOException | AssertionError e) {
                        // Its server was down.
                    }
                    halfway.countDown();
                    return null;
                });
            }
            halfway.await();
            system.kill(1);
        }
        assertThat(search(system, "new").get("partial").asBoolean()).isTrue();
        system.restart(1);
        assertThat(acknowledged).hasSizeGreaterThan(DOCUMENTS / 10);
        var found = searchAllShards(system, "/search?q=new&limit=" + DOCUMENTS);
        assertThat(ids(found)).containsAll(acknowledged);
    }

    private RunningSystem start(int instances) throws Exception {
        int port = TestPorts.free();
        return RunningSystem.start(
                SystemGuide.find("search-engine").orElseThrow(),
                new LaunchOptions(port, instances, folder, false, Map.of()));
    }

    private void put(RunningSystem system, String id, String title, String text) throws Exception {
        String body = json.writeValueAsString(Map.of("title", title, "text", text));
        assertThat(send(system, "PUT", "/documents/" + id, body).statusCode()).isEqualTo(204);
    }

    /// A search leaves out a shard that's slow, as one that has just started may be.
    private JsonNode searchAllShards(RunningSystem system, String path) throws Exception {
        JsonNode found = json.readTree(get(system, path).body());
        for (int retry = 0; retry < 10 && found.get("partial").asBoolean(); retry++) {
            found = json.readTree(get(system, path).body());
        }
        return found;
    }

    private JsonNode search(RunningSystem system, String query) throws Exception {
        String encoded = URLEncoder.encode(query, StandardCharsets.UTF_8);
        return json.readTree(get(system, "/search?q=" + encoded).body());
    }

    private static List<String> ids(JsonNode found) {
        var ids = new ArrayList<String>();
        found.get("hits").forEach(hit -> ids.add(hit.get("id").asText()));
        return ids;
    }

    private HttpResponse<String> get(RunningSystem system, String path) throws Exception {
        return send(system, "GET", path, "");
    }

    private HttpResponse<String> send(RunningSystem system, String method, String path, String body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(system.address() + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
