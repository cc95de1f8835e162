package onsite.bench.systems;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import onsite.systems.videostreaming.VideoStreamingClients;

/// Measures the video service's upload speed, transcoding time and edge cache hit rate.
final class VideoPipelineMeasurement {
    private static final int UPLOAD_PARTS = 100;
    private static final int SECONDS = 10;
    private static final long POLL_NANOS = 50_000_000;

    private VideoPipelineMeasurement() {}

    static String measure(int port, List<Integer> servers) throws IOException, InterruptedException {
        var http = new JsonHttpClient(port);
        double hitRate = hitRate(servers);

        int partSize = 1 << 20;
        byte[] large = new byte[UPLOAD_PARTS * partSize];
        long began = System.nanoTime();
        upload(http, large);
        double megabytesPerSecond = UPLOAD_PARTS / ((System.nanoTime() - began) / 1e9);

        // As large as the largest rendition.
        byte[] video = VideoStreamingClients.testVideo(SECONDS, "testsrc2=size=1280x720:rate=25", "aac");
        String path = upload(http, video);
        began = System.nanoTime();
        http.json("POST", path + "/complete", Map.of());
        while (!http.get(path).get("state").asText().equals("ready")) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        double seconds = (System.nanoTime() - began) / 1e9;
        return "%s MB/s | %s s | %s%%"
                .formatted(
                        ResultsDocument.rounded(megabytesPerSecond),
                        ResultsDocument.rounded(seconds),
                        ResultsDocument.rounded(100 * hitRate));
    }

    /// One part after the other, as a simple client would.
    private static String upload(JsonHttpClient http, byte[] video) throws IOException, InterruptedException {
        var created = http.json("POST", "/videos", Map.of("name", "Test", "size", video.length));
        String path = "/videos/" + created.get("id").asText();
        int partSize = created.get("partSize").asInt();
        for (int from = 0; from < video.length; from += partSize) {
            byte[] part = Arrays.copyOfRange(video, from, Math.min(video.length, from + partSize));
            http.send("PUT", path + "/parts/" + from / partSize, part);
        }
        return path;
    }

    /// The hit rate of all edge caches together.
    private static double hitRate(List<Integer> servers) throws IOException, InterruptedException {
        double requests = 0;
        double fetched = 0;
        for (int server : servers) {
            var edge = new JsonHttpClient(server).get("/edge");
            requests += edge.get("requests").asDouble();
            fetched += edge.get("fetched").asDouble();
        }
        return 1 - fetched / requests;
    }
}
