package onsite.systems.videostreaming;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The storage layout: a folder for each video, with its uploaded parts and its renditions. All servers share it. In a
/// data center, it would be an object store such as S3.
record VideoFolders(Path data) {
    Path video(String id) {
        return data.resolve("videos").resolve(id);
    }

    Path parts(String id) {
        return video(id).resolve("parts");
    }

    /// The numbers of the parts that have arrived, in order.
    List<Integer> partNumbers(String id) {
        if (!Files.exists(parts(id))) {
            return List.of();
        }
        try (var files = Files.list(parts(id))) {
            return files.map(file -> Integer.valueOf(file.getFileName().toString()))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
