package onsite.app.platform.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static onsite.app.platform.store.JournalTest.exported;
import static onsite.app.platform.store.JournalTest.imported;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// PostgreSQL gets the same facts from older versions as SQLite. `KeptFactsTest` checks that SQLite
/// gets all of them.
@Tag("slow")
class RecordedDataTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {40, 200, 223, 226, 227, 232})
    void anOldExport(int format) throws IOException {
        assertSameOnBoth(new String(recorded(format, "export.json.gz"), UTF_8));
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 200, 223, 226, 227, 232})
    void anOldDataFolder(int format) throws IOException {
        Path file = Files.write(folder.resolve("onsite.db"), recorded(format, "onsite.db.gz"));
        try (Store old = Store.open(file)) {
            assertSameOnBoth(exported(old, old.journal()));
        }
    }

    private void assertSameOnBoth(String export) throws IOException {
        try (Store sqlite = Databases.SQLITE.open(folder, "recorded");
                Store postgres = Databases.POSTGRESQL.open(folder, "recorded")) {
            assertThat(imported(postgres, postgres.journal(), export))
                    .containsKey("submissions")
                    .isEqualTo(imported(sqlite, sqlite.journal(), export));
            assertThat(exported(postgres, postgres.journal())).isEqualTo(exported(sqlite, sqlite.journal()));
        }
    }

    private static byte[] recorded(int format, String name) throws IOException {
        Path file = Path.of("src/test/recorded/" + format, name);
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return in.readAllBytes();
        }
    }
}
