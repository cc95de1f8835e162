package onsite.systems.videostreaming;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.systems.blocks.cache.Cache;
import onsite.systems.blocks.queue.JobQueue;

/// Streams videos with HLS: a master playlist names the renditions, each of them has a playlist of its segments, and a
/// segment is an ordinary file. The player decides what to fetch next, so the server is stateless, and any cache on the
/// way can help.
final class Playback {
    private static final String PLAYLIST = "application/vnd.apple.mpegurl";

    private final Cache<Path, Bandwidth> bandwidths = new Cache<>(1_000);
    private final VideoFolders folders;
    private final JobQueue queue;
    private final EdgeCache edge;

    Playback(VideoFolders folders, JobQueue queue, EdgeCache edge) {
        this.folders = folders;
        this.queue = queue;
        this.edge = edge;
    }

    /// Viewers can start as soon as one rendition is ready.
    void master(Context http) {
        var ready = Rendition.ready(queue.jobs(http.pathParam("id")));
        if (ready.isEmpty()) {
            throw new NotFoundResponse("Nothing to play yet.");
        }
        String streams =
                ready.stream().map(name -> stream(http.pathParam("id"), name)).collect(Collectors.joining());
        http.contentType(PLAYLIST).result("#EXTM3U\n" + streams);
    }

    private String stream(String id, String rendition) {
        var needs = bandwidths
                .get(folders.video(id).resolve(rendition), folder -> Optional.of(Bandwidth.measure(folder)))
                .orElseThrow();
        return "#EXT-X-STREAM-INF:BANDWIDTH=%d,AVERAGE-BANDWIDTH=%d\n%s/index.m3u8\n"
                .formatted(needs.peak(), needs.average(), rendition);
    }

    void file(Context http) {
        String rendition = http.pathParam("rendition");
        String file = http.pathParam("file");
        // Nothing else in the folder is meant for viewers.
        if (!http.pathParam("id").matches("[0-9a-f-]{36}")
                || !Rendition.NAMES.contains(rendition)
                || !file.matches("index\\.m3u8|\\d+\\.ts")) {
            throw new NotFoundResponse("There is no such file.");
        }
        byte[] bytes = edge.get(http.pathParam("id") + "/" + rendition + "/" + file)
                .orElseThrow(() -> new NotFoundResponse("There is no such file."));
        http.contentType(file.endsWith(".ts") ? "video/mp2t" : PLAYLIST)
                .header("Cache-Control", "public, max-age=31536000, immutable")
                .result(bytes);
    }
}
