package onsite.runner.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/// Tells whether files have changed, without reading them.
public final class FileFingerprint {
    private FileFingerprint() {}

    /// A short text that changes with any file's size, time, permissions or existence. A folder's own time changes when
    /// a file is added to it or removed.
    public static String of(List<Path> files) {
        long hash = 0;
        for (Path file : files) {
            hash = hash * 1_000_003 + describe(file).hashCode();
        }
        return Long.toHexString(hash);
    }

    private static String describe(Path file) {
        try {
            PosixFileAttributes facts = Files.readAttributes(file, PosixFileAttributes.class);
            return file + " " + facts.size() + " " + facts.lastModifiedTime().toMillis() + " "
                    + PosixFilePermissions.toString(facts.permissions());
        } catch (IOException _) {
            return file + " missing";
        }
    }

    /// A folder's entries, sorted; none if it can't be listed.
    public static List<Path> entriesOf(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        } catch (IOException _) {
            return List.of();
        }
    }
}
