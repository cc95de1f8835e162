package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.RecordedVersion;
import onsite.app.platform.store.database.SchemaVersion;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import onsite.migrations.Exercises;
import onsite.migrations.Migrations;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A process dies while it converts the recorded data of format 226.
@Tag("slow")
@Timeout(300)
class KilledConversionTest {
    private static final RecordedVersion OLD = new RecordedVersion(226);
    private static final List<String> TABLES = List.of("entries", "submissions", "judgements", "drafts");
    private static final String SQLITE = "jdbc:sqlite:";
    private static final String HALFWAY = "halfway";
    private static final int KILLED = 128 + 9;

    @TempDir
    private Path folder;

    /// Opens the database at a URL, and hangs at the first question about a mock round. By then, the judgements and
    /// the events of all other sessions have been rewritten.
    static final class Hanging implements Exercises {
        static void main(String[] arguments) {
            open(arguments[0], new Migrations(new Hanging())).close();
        }

        @Override
        public Optional<Problem> problem(ExerciseId id) {
            System.out.println(HALFWAY);
            try {
                var _ = System.in.read(); // returns only if the test's own process is gone
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            throw new AssertionError("nobody killed this process");
        }
    }

    @ParameterizedTest
    @EnumSource
    void losesNothing(Databases database) throws Exception {
        Migrations migrations =
                RecordedVersion.surroundings(folder, OLD.exercises(folder)).migrations();
        String undisturbed = recorded(database, "undisturbed");
        String killed = recorded(database, "killed");
        List<Map<String, Object>> old = rows(killed);

        killHalfway(killed);

        assertThat(rows(killed)).isEqualTo(old);
        assertThat(version(killed)).contains("226");

        open(killed, migrations).close();
        open(undisturbed, migrations).close();

        assertThat(version(killed)).contains(Migrations.NEWEST);
        assertThat(unnumbered(rows(killed)))
                .isEqualTo(unnumbered(rows(undisturbed)))
                .hasSizeGreaterThan(old.size());
    }

    private static Store open(String url, Migrations migrations) {
        return url.startsWith(SQLITE)
                ? Store.open(Path.of(url.substring(SQLITE.length())), migrations)
                : Store.open(url, migrations);
    }

    private static void killHalfway(String url) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Hanging.class.getName(),
                        url)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            assertThat(process.inputReader(StandardCharsets.UTF_8).lines().anyMatch(HALFWAY::equals))
                    .isTrue();
        } finally {
            process.toHandle().destroyForcibly();
        }
        assertThat(process.waitFor()).isEqualTo(KILLED);
    }

    /// @return the JDBC URL of a new database with the recorded rows
    private String recorded(Databases database, String name) throws IOException {
        Path temp = Files.createDirectory(folder.resolve(name));
        String file =
                SQLITE + OLD.open(RecordedVersion.Source.FOLDER, temp, temp).resolve("onsite.db");
        if (database == Databases.SQLITE) {
            return file;
        }
        String url = Databases.oldPostgreSql(OLD.format());
        Jdbi.create(url).useTransaction(handle -> {
            for (String table : TABLES) {
                for (Map<String, Object> row : unnumbered(rows(file, table))) {
                    handle.execute(
                            "insert into %s (%s) values (?%s)"
                                    .formatted(table, String.join(", ", row.keySet()), ", ?".repeat(row.size() - 1)),
                            row.values().toArray());
                }
            }
        });
        return url;
    }

    private static Optional<String> version(String url) {
        return Jdbi.create(url).withHandle(handle -> SchemaVersion.version(handle.getConnection()));
    }

    private static List<Map<String, Object>> rows(String url) {
        return TABLES.stream().flatMap(table -> rows(url, table).stream()).toList();
    }

    private static List<Map<String, Object>> rows(String url, String table) {
        return Jdbi.create(url)
                .withHandle(handle -> handle.createQuery("select * from " + table + " order by 1")
                        .mapToMap()
                        .list());
    }

    /// PostgreSQL doesn't reuse the numbers of rows that were never committed.
    private static List<Map<String, Object>> unnumbered(List<Map<String, Object>> rows) {
        return rows.stream()
                .map(row -> {
                    Map<String, Object> copy = new LinkedHashMap<>(row);
                    copy.remove("n");
                    return copy;
                })
                .toList();
    }
}
