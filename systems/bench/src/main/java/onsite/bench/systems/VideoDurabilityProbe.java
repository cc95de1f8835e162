package onsite.bench.systems;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import onsite.systems.videostreaming.VideoStreamingClients;

/// Whole uploads. One only counts as kept if all its renditions get transcoded.
final class VideoDurabilityProbe implements DurabilityProbe {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final JsonHttpClient http;
    private final byte[] video = VideoStreamingClients.testVideo(1);

    VideoDurabilityProbe(int port) throws IOException, InterruptedException {
        http = new JsonHttpClient(port);
    }

    @Override
    public String write() throws Exception {
        var created = http.json("POST", "/videos", Map.of("name", "Test", "size", video.length));
        String path = "/videos/" + created.get("id").asText();
        http.send("PUT", path + "/parts/0", video);
        http.send("POST", path + "/complete", new byte[0]);
        return path;
    }

    @Override
    public boolean has(String path) throws Exception {
        return http.get(path).get("state").asText().equals("ready");
    }

    @Override
    public long lost(List<String> paths) throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (DurabilityProbe.super.lost(paths) > 0 && System.nanoTime() < end) {
            Thread.sleep(PAUSE);
        }
        return DurabilityProbe.super.lost(paths);
    }
}
