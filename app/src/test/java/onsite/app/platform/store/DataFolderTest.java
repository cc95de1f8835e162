package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import onsite.app.career.applications.ApplicationEntries;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataFolderTest {
    @TempDir
    private Path parent;

    private static String permissions(Path path) throws Exception {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void nobodyElseCanReadWhatACandidateKeeps() throws Exception {
        Path folder = parent.resolve("home");
        Files.createDirectories(folder.resolve("cache"));
        Path old = Files.writeString(folder.resolve("onsite.db-old"), "from an older version");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(old, PosixFilePermissions.fromString("rw-rw-r--"));

        DataFolder home = DataFolder.open(Map.of("ONSITE_HOME", folder.toString()), parent);
        try (Store store = Store.open(home.database())) {
            store.journal()
                    .entries(ApplicationEntries.WIN)
                    .put("a", new JournalEntryKind.Text("private"), Instant.EPOCH);
            Map<String, String> seen = new TreeMap<>();
            try (var files = Files.list(folder)) {
                for (Path file : files.toList()) {
                    seen.put(file.getFileName().toString(), permissions(file));
                }
            }
            assertThat(permissions(folder)).isEqualTo("rwx------");
            assertThat(seen)
                    .isEqualTo(Map.of(
                            "cache", "rwx------",
                            "onsite.db", "rw-------",
                            "onsite.db-shm", "rw-------",
                            "onsite.db-wal", "rw-------",
                            "onsite.db-old", "rw-------"));
        }
    }
}
