package onsite.app;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.LongStream;
import onsite.catalog.snapshot.ContentSnapshot;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.Problem;

/// The exercises that tests use.
public final class TestContent {
    /// A few exercises of each kind, for slow tests and for those that start the program.
    ///
    /// The build copies them from `src/test/catalog`, most of which are links into `content`. To
    /// use another one, add a link to its folder. A link to a file stays a link, which turns off the snapshot.
    /// Here, `objects/chess` leaves out Python and Go, so that one design is in Java only.
    public static final Path FEW = Path.of("target/test-classes/catalog").toAbsolutePath();

    /// Everything in `content`, for tests that need all of it.
    public static final Path ALL = Path.of("../content").toAbsolutePath().normalize();

    private static final class Read {
        static final LoadedContent CONTENT = ContentSnapshot.read(ALL, snapshotOf(ALL));
    }

    private TestContent() {}

    /// [#ALL], which each test process reads once.
    public static LoadedContent all() {
        return Read.CONTENT;
    }

    /// The cache of a content folder, for all test processes. A new build starts a new file.
    public static Path snapshotOf(Path content) {
        long built = LongStream.of(built(LoadedContent.class), built(Problem.class), built(FeatureRegistry.class))
                .max()
                .orElseThrow();
        byte[] folder = content.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8);
        try {
            return Files.createDirectories(Path.of("target", "snapshots", String.valueOf(built)))
                    .resolve(UUID.nameUUIDFromBytes(folder) + ".snapshot")
                    .toAbsolutePath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long built(Class<?> type) {
        try {
            URL file = Objects.requireNonNull(type.getResource(type.getSimpleName() + ".class"));
            return file.openConnection().getLastModified();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
