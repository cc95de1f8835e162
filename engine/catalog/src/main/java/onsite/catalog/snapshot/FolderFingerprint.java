package onsite.catalog.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// A fingerprint of a folder's metadata: the name, type, size and modification time of each non-hidden entry. Every
/// startup waits for this, so it opens no file and builds no list.
///
/// @param digest a hash of that metadata and the folder's path
/// @param newest the latest modification time
record FolderFingerprint(long digest, Instant newest) {
    private static final int ENTRIES_MAX = 100_000;

    // File timestamps are coarse: a file that changes twice within one tick can keep its time.
    private static final Duration TICK = Duration.ofSeconds(2);

    /// Empty if the folder can't be walked, has too many entries, or contains a symlink, whose target could change
    /// undetected.
    static Optional<FolderFingerprint> of(Path root) {
        var walk = new Walk();
        try {
            return walk.add(root.toRealPath(), mix(0, root.toString()))
                    ? Optional.of(new FolderFingerprint(walk.digest, Instant.ofEpochSecond(0, walk.newest)))
                    : Optional.empty();
        } catch (IOException | InvalidPathException e) {
            return Optional.empty();
        }
    }

    /// Whether any change after that moment would alter the digest.
    boolean isSettledAt(Instant moment) {
        return newest.plus(TICK).isBefore(moment);
    }

    private static long mix(long hash, String text) {
        long mixed = mix(hash, text.length());
        for (int i = 0; i < text.length(); i++) {
            mixed = mix(mixed, text.charAt(i));
        }
        return mixed;
    }

    /// The SplitMix64 finalizer.
    private static long mix(long hash, long value) {
        long mixed = hash + value + 0x9e3779b97f4a7c15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }

    private static final class Walk {
        /// A sum, so that the order of directory listings doesn't matter.
        private long digest;

        private long newest;
        private int entries;

        /// @param place the hash of its path
        /// @return false to give up
        boolean add(Path path, long place) throws IOException {
            BasicFileAttributes attributes =
                    Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (attributes.isSymbolicLink() || ++entries > ENTRIES_MAX) {
                return false;
            }
            long time = attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS);
            int kind = attributes.isRegularFile() ? 0 : attributes.isDirectory() ? 1 : 2;
            newest = Math.max(newest, time);
            digest += mix(mix(mix(place, kind), attributes.size()), time);
            if (!attributes.isDirectory()) {
                return true;
            }
            String[] names = path.toFile().list();
            if (names == null) {
                return false;
            }
            for (String name : names) {
                if (!name.startsWith(".") && !add(path.resolve(name), mix(place, name))) {
                    return false;
                }
            }
            return true;
        }
    }
}
