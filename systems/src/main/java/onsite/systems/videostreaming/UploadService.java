package onsite.systems.videostreaming;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.UUID;
import onsite.systems.blocks.http.Response;
import onsite.systems.blocks.queue.JobQueue;
import org.jspecify.annotations.Nullable;

/// Multipart uploads, so that a broken connection costs one part and not the whole upload. Parts may come in any order,
/// in parallel, and twice.
record UploadService(VideoFolders folders, VideoStore store, JobQueue queue) {
    record Request(@Nullable String name, long size) {}

    record Created(String id, int partSize) {}

    /// @param parts what has arrived, for clients that continue an upload
    record Description(String name, long size, String state, List<String> renditions, List<Integer> parts) {}

    private static final int PART_SIZE = 1 << 20;
    private static final long SIZE_MAX = 500L * PART_SIZE;
    private static final int PARTS_MAX = 1_000;
    private static final Response UNKNOWN = Response.error(404, "There is no such video.");

    Response create(Request request) {
        if (request.name == null || request.name.isBlank()) {
            return Response.error(400, "name must not be empty.");
        }
        if (request.size < 1 || request.size > SIZE_MAX) {
            return Response.error(400, "size must be from 1 to " + SIZE_MAX + " bytes.");
        }
        var video = new Video(UUID.randomUUID().toString(), request.name, request.size);
        store.insert(video);
        return Response.json(201, new Created(video.id(), PART_SIZE));
    }

    /// @param number orders the parts; whether a client counts from 0 or 1 doesn't matter
    Response put(String id, String number, InputStream content) throws IOException {
        if (!number.matches("\\d{1,3}|" + PARTS_MAX)) {
            return Response.error(400, "Parts have numbers from 0 to " + PARTS_MAX + ".");
        }
        byte[] bytes = content.readNBytes(PART_SIZE + 1);
        if (bytes.length == 0 || bytes.length > PART_SIZE) {
            return Response.error(400, "A part has 1 to " + PART_SIZE + " bytes.");
        }
        if (store.find(id).isEmpty()) {
            return UNKNOWN;
        }
        if (!queue.jobs(id).isEmpty()) {
            return Response.error(409, "This video is complete.");
        }
        // A partial file must never look like a whole part, so write a temporary file and rename it atomically.
        Path parts = Files.createDirectories(folders.parts(id));
        Path unfinished = Files.createTempFile(folders.video(id), "part", "");
        Files.write(unfinished, bytes);
        Path part = parts.resolve(String.valueOf(Integer.parseInt(number))); // 007 is 7
        Files.move(unfinished, part, StandardCopyOption.ATOMIC_MOVE);
        return Response.empty();
    }

    /// Idempotent, so clients can retry until they get a response.
    Response complete(String id) throws IOException {
        var video = store.find(id);
        if (video.isEmpty()) {
            return UNKNOWN;
        }
        long arrived = 0;
        for (int part : folders.partNumbers(id)) {
            arrived += Files.size(folders.parts(id).resolve(String.valueOf(part)));
        }
        if (arrived != video.get().size()) {
            return Response.error(
                    409,
                    "%,d of %,d bytes have arrived."
                            .formatted(arrived, video.get().size()));
        }
        queue.add(id, Rendition.NAMES);
        return Response.json(202, describe(video.get()));
    }

    Response describe(String id) {
        return store.find(id).map(video -> Response.json(200, describe(video))).orElse(UNKNOWN);
    }

    // A video's state is derived from its jobs. A separate column could contradict them after a crash.
    private Description describe(Video video) {
        var jobs = queue.jobs(video.id());
        String state = "ready";
        if (jobs.isEmpty()) {
            state = "uploading";
        } else if (jobs.stream().anyMatch(job -> job.state() == JobQueue.State.FAILED)) {
            state = "failed";
        } else if (jobs.stream().anyMatch(job -> job.state() == JobQueue.State.OPEN)) {
            state = "processing";
        }
        return new Description(
                video.name(), video.size(), state, Rendition.ready(jobs), folders.partNumbers(video.id()));
    }
}
