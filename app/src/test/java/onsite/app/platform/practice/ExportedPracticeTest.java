package onsite.app.platform.practice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import onsite.app.platform.rounds.ImportedRoundValidator;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.export.ExportArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Exports of random practice, imported on another machine.
@Tag("slow")
class ExportedPracticeTest {
    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");
    private static final int EXCHANGES = 3;
    private static final int STEPS = 25;

    @TempDir
    private Path directory;

    private static String exported(Store store) throws IOException {
        var out = new ByteArrayOutputStream();
        new ExportArchive(store, store.journal(), ImportedRoundValidator::check).write(out, NOON);
        return out.toString(StandardCharsets.UTF_8);
    }

    private static Map<String, Integer> imported(Store store, String export) throws IOException {
        return new ExportArchive(store, store.journal(), ImportedRoundValidator::check)
                .read(new ByteArrayInputStream(export.getBytes(StandardCharsets.UTF_8)), "backup.json")
                .added();
    }

    private static void assertChangesNothing(Store store, String export) throws IOException {
        String before = exported(store);
        assertThat(imported(store, export)).isEmpty();
        assertThat(exported(store)).isEqualTo(before);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void carryingExportsBackAndForthEndsAlike(long seed) throws Exception {
        try (Store here = Store.open(directory.resolve("here.db"));
                Store there = Store.open(directory.resolve("there.db"))) {
            var candidate = new RandomPractice(here, seed);
            var later = new RandomPractice(there, -seed);
            for (int i = 0; i < EXCHANGES; i++) {
                candidate.go(STEPS);
                later.go(STEPS);
                String export = exported(here);
                imported(there, export);
                assertChangesNothing(there, export);
                imported(here, exported(there));
                assertChangesNothing(there, exported(here));
                assertChangesNothing(here, exported(there));
                candidate.meet(later);
                later.meet(candidate);
            }
            assertThat(candidate.remembered()).isEqualTo(later.remembered());
        }
    }

    /// What a column may hold after a careless edit. SQLite keeps any of them in any column.
    private static final List<String> ODD =
            List.of("-1", "99", "9223372036854775807", "0.5", "''", "'no such thing'", "x'ff00'");

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void anExportOfADamagedDatabaseCanBeImported(long seed) throws Exception {
        assertDamageCanBeImported(seed);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(longs = {3, 4, 5, 6, 7, 8})
    void anExportCanBeImportedAfterOtherDamage(long seed) throws Exception {
        assertDamageCanBeImported(seed);
    }

    private void assertDamageCanBeImported(long seed) throws Exception {
        Path file = directory.resolve("here.db");
        try (Store here = Store.open(file);
                Store there = Store.open(directory.resolve("there.db"))) {
            new RandomPractice(here, seed).go(3 * STEPS);
            List<String> damage = damage(file, new Random(seed));

            assertThatCode(() -> imported(there, exported(here)))
                    .as(damage.toString())
                    .doesNotThrowAnyException();
        }
    }

    /// Changes a random column of a random row in every table.
    private static List<String> damage(Path file, Random random) throws SQLException {
        List<String> done = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file + "?foreign_keys=off");
                Statement statement = connection.createStatement()) {
            statement.execute("pragma ignore_check_constraints = on");
            Map<String, List<String>> columns = new TreeMap<>();
            try (ResultSet found = connection.getMetaData().getColumns(null, null, "%", null)) {
                while (found.next()) {
                    String table = found.getString("TABLE_NAME");
                    if (!table.startsWith("flyway") && !table.startsWith("sqlite")) {
                        columns.computeIfAbsent(table, name -> new ArrayList<>())
                                .add(found.getString("COLUMN_NAME"));
                    }
                }
            }
            for (var table : columns.entrySet()) {
                String column =
                        table.getValue().get(random.nextInt(table.getValue().size()));
                if (!column.equals("n")) {
                    done.add("update or ignore "
                            + table.getKey()
                            + " set "
                            + column
                            + " = "
                            + ODD.get(random.nextInt(ODD.size()))
                            + " where rowid = (select rowid from "
                            + table.getKey()
                            + " order by rowid limit 1 offset "
                            + random.nextInt(3)
                            + ")");
                }
            }
            for (String change : done) {
                statement.execute(change);
            }
        }
        return done;
    }
}
