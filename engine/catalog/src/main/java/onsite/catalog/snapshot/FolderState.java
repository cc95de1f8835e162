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

/// What can be told of a folder without opening a file in it: each entry that is not hidden, with
/// its kind, size and time of change. Every start waits for this, so it builds no list.
///
/// @param digest of all that, and of where the folder is
/// @param newest the latest of all times of change
record FolderState(long digest, Instant newest) {
    private static final int ENTRIES_MAX = 100_000;

    // Clocks of file systems tick; what changes twice within a tick can keep its time.
    private static final Duration TICK = Duration.ofSeconds(2);

    /// Empty where the folder can't be walked, holds too much to be worth it, or holds a link,
    /// behind which things may change unseen.
    static Optional<FolderState> of(Path root) {
        var walk = new Walk();
        try {
            return walk.add(root.toRealPath(), mix(0, root.toString()))
                    ? Optional.of(new FolderState(walk.digest, Instant.ofEpochSecond(0, walk.newest)))
                    : Optional.empty();
        } catch (IOException | InvalidPathException e) {
            return Optional.empty();
        }
    }

    /// Whether any change from then on would show in the digest.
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

    /// The last step of SplitMix64.
    private static long mix(long hash, long value) {
        long mixed = hash + value + 0x9e3779b97f4a7c15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }

    private static final class Walk {
        /// A sum, because folders list their entries in any order.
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
