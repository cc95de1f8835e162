package onsite.bench.systems;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/// Writes data to a system, and checks after a crash that the acknowledged writes survived.
interface DurabilityProbe extends AutoCloseable {
    /// How many requests of the client `counted` may get through the rate limiter.
    int LIMIT = 300;

    /// Returns once the system has acknowledged a new write.
    ///
    /// @return a receipt for looking it up
    /// @throws Exception if the system didn't acknowledge it
    String write() throws Exception;

    /// Whether it's still there.
    boolean has(String receipt) throws Exception;

    /// Counts the acknowledged writes that are gone.
    default long lost(List<String> receipts) throws Exception {
        long lost = 0;
        for (String receipt : receipts) {
            lost += has(receipt) ? 0 : 1;
        }
        return lost;
    }

    @Override
    default void close() {}

    static DurabilityProbe of(String slug, List<Integer> ports) throws Exception {
        var http = new JsonHttpClient(ports.getFirst());
        return switch (slug) {
            case "url-shortener" -> new Links(http);
            case "news-feed" -> {
                http.json("PUT", "/users/reader/following/writer", Map.of());
                yield new Posts(http);
            }
            case "chat" -> new ChatDurabilityProbe(http, ports.getFirst());
            case "video-streaming" -> new Parts(http);
            case "ride-sharing" -> new Rides(http);
            case "distributed-cache" -> new CacheDurabilityProbe(ports);
            case "rate-limiter" -> new Permits(http);
            case "search-engine" -> new Documents(http);
            default -> throw new IllegalArgumentException("Nothing to write in " + slug);
        };
    }

    record Links(JsonHttpClient http) implements DurabilityProbe {
        @Override
        public String write() throws Exception {
            var link = Map.of("url", "https://example.com/" + UUID.randomUUID());
            return http.json("POST", "/links", link).get("code").asText();
        }

        @Override
        public boolean has(String code) throws Exception {
            return http.status("/" + code) == 302;
        }
    }

    /// Every post has to be in the timeline of a follower.
    record Posts(JsonHttpClient http) implements DurabilityProbe {
        @Override
        public String write() throws Exception {
            var post = Map.of("author", "writer", "text", "Hello!");
            return http.json("POST", "/posts", post).get("id").asText();
        }

        @Override
        public boolean has(String id) throws Exception {
            String page = "/users/reader/timeline?limit=1&before=" + (Long.parseLong(id) + 1);
            JsonNode posts = http.get(page).get("posts");
            return !posts.isEmpty() && posts.get(0).get("id").asText().equals(id);
        }
    }

    /// One part of an upload.
    record Parts(JsonHttpClient http) implements DurabilityProbe {
        @Override
        public String write() throws Exception {
            var video = Map.of("name", "Test", "size", 2_000);
            String id = http.json("POST", "/videos", video).get("id").asText();
            http.send("PUT", "/videos/" + id + "/parts/0", new byte[1_000]);
            return id;
        }

        @Override
        public boolean has(String id) throws Exception {
            return http.get("/videos/" + id).get("parts").size() == 1;
        }
    }

    /// Each ride has its own driver, far away from the traffic.
    record Rides(JsonHttpClient http, AtomicInteger drivers) implements DurabilityProbe {
        Rides(JsonHttpClient http) {
            this(http, new AtomicInteger());
        }

        @Override
        public String write() throws Exception {
            var place = Map.of("lat", -33.9, "lon", 151.2);
            http.json("PUT", "/drivers/sydney-" + drivers.incrementAndGet() + "/location", place);
            var ride = Map.of("rider", "somebody", "from", place, "to", place);
            return http.json("POST", "/rides", ride).get("id").asText();
        }

        @Override
        public boolean has(String id) throws Exception {
            return http.status("/rides/" + id) == 200;
        }
    }

    /// A rate limiter promises the opposite: no more than [#LIMIT] requests get through.
    record Permits(JsonHttpClient http) implements DurabilityProbe {
        @Override
        public String write() throws Exception {
            http.json("POST", "/check", Map.of("key", "counted"));
            return "admitted";
        }

        @Override
        public boolean has(String receipt) {
            return true;
        }

        @Override
        public long lost(List<String> receipts) throws Exception {
            long admitted = receipts.size();
            for (int i = 0; i < LIMIT; i++) {
                try {
                    write();
                    admitted++;
                } catch (IOException e) {
                    // Rejected, as it should be in the end.
                }
            }
            return Math.max(0, admitted - LIMIT);
        }
    }

    /// Each document has a word that no other one has.
    record Documents(JsonHttpClient http) implements DurabilityProbe {
        @Override
        public String write() throws Exception {
            String word = "x" + UUID.randomUUID().toString().replace("-", "");
            http.json("PUT", "/documents/" + word, Map.of("title", "Test", "text", word));
            return word;
        }

        @Override
        public boolean has(String word) throws Exception {
            return http.get("/search?q=" + word).get("total").asInt() == 1;
        }
    }
}
