package onsite.app.platform.store.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.RecordedVersion;
import onsite.app.career.applications.ApplicationEntries;
import onsite.app.exercises.coding.Judgements;
import onsite.app.exercises.systemdesign.DesignEntries;
import onsite.app.platform.lifecycle.SessionEventLog;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.store.ColumnCodecs;
import onsite.app.platform.store.Draft;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.FullJournal;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoreUnusableException;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.export.ExportArchive;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.migrations.Exercises;
import onsite.migrations.Migrations;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/// Damages a database in seeded ways, and compares what is rescued with what it had.
@Tag("slow")
class DatabaseRecoveryTest {
    private static final int PAGE = 4096;
    private static final Migrations MIGRATIONS = new Migrations(Exercises.NONE);
    private static final ZonedDateTime NOW = FullJournal.NOON.atZone(ZoneOffset.UTC);

    @TempDir
    private static Path prepared;

    private static byte[] whole;
    private static Set<String> original;

    /// Numbered from 1. They move with every migration.
    private static Set<Integer> schemaPages;

    @TempDir
    private Path folder;

    @BeforeAll
    static void fill() throws Exception {
        Path file = prepared.resolve("onsite.db");
        try (Store store = Store.open(file)) {
            store.inTransaction(GroupScope.EVERYTHING, () -> fill(store, new Random(3), 40));
        }
        whole = Files.readAllBytes(file);
        original = rows(file);
        schemaPages = Jdbi.create("jdbc:sqlite:" + file)
                .withHandle(handle -> handle.createQuery("select pageno from dbstat where name = 'sqlite_schema'")
                        .mapTo(Integer.class)
                        .set());
    }

    /// Rows of all sizes: many to a page, and one across several pages.
    private static void fill(Store store, Random random, int times) {
        FullJournal.fill(store, store.journal(), random);
        for (int i = 0; i < times; i++) {
            SubmissionId id = SubmissionId.next(FullJournal.NOON, random);
            String code = "// ü " + i + "x".repeat(random.nextInt(i % 4 == 0 ? 14_000 : 300));
            var slug = new Slug("problem-" + i);
            Instant at = FullJournal.NOON.plusSeconds(i);
            store.submissions()
                    .accept(PersonId.LOCAL, id, Submission.of(slug, Language.JAVA, code), new TestScope.All(), at);
            store.submissions().judged(id, Judgements.wrong(), at);
            store.journal()
                    .entries(ApplicationEntries.WIN)
                    .put(id.text(), new JournalEntryKind.Text("w".repeat(9 * i)), at);
            store.journal()
                    .drafts()
                    .save(
                            new DraftKey.OfProblem(slug, Language.GO),
                            Draft.Text.of(code),
                            Draft.Origin.UNKNOWN,
                            0,
                            List.of(),
                            at);
        }
    }

    private static Set<String> rows(Path file) {
        return Jdbi.create("jdbc:sqlite:" + file)
                .withHandle(handle -> Stream.of("entries", "submissions", "judgements", "drafts")
                        .flatMap(table -> handle.createQuery("select * from " + table).mapToMap().list().stream()
                                .map(row -> table + row))
                        .collect(Collectors.toSet()));
    }

    private record Salvaged(DataLossReport losses, Set<String> rows) {}

    private Salvaged salvage(byte[] bytes) throws IOException {
        Path here = Files.createTempDirectory(folder, "case");
        Path damaged = Files.write(here.resolve("damaged.db"), bytes);
        DataLossReport losses = CorruptDatabaseSalvager.copy(damaged, here.resolve("new.db"), MIGRATIONS);
        assertThat(Arrays.equals(Files.readAllBytes(damaged), bytes)).isTrue();
        assertThat(SqliteBackend.isIntact(here.resolve("new.db"))).isTrue();
        return new Salvaged(losses, rows(here.resolve("new.db")));
    }

    private static byte[] withPagesDestroyed(Random random, int pages) {
        byte[] bytes = whole.clone();
        for (int i = 0; i < pages; i++) {
            var junk = new byte[PAGE];
            if (random.nextBoolean()) {
                random.nextBytes(junk);
            }
            int page = 1 + random.nextInt(whole.length / PAGE - 1);
            System.arraycopy(junk, 0, bytes, page * PAGE, PAGE);
        }
        return bytes;
    }

    @Test
    void oneDestroyedPageCostsOnlyItsRowsAndEachIsListed() throws IOException {
        int lost = 0;
        for (int seed = 0; seed < 12; seed++) {
            byte[] bytes = withPagesDestroyed(new Random(seed * 7919L), 1);
            Salvaged got = salvage(bytes);
            if (schemaPages.contains(Arrays.mismatch(bytes, whole) / PAGE + 1)) {
                // As without its header, SQLite can't open the file to confirm that nothing is missing.
                assertThat(got.rows().equals(original)).as("seed %d", seed).isTrue();
                continue;
            }

            assertThat(original.containsAll(got.rows())).as("seed %d", seed).isTrue();
            assertThat(got.losses().complete()).as("seed %d", seed).isTrue();
            assertThat(got.losses().lost())
                    .as("seed %d", seed)
                    .hasSize(original.size() - got.rows().size())
                    .hasSizeLessThan(45);
            lost += got.losses().lost().size();
        }
        assertThat(lost).isPositive();
    }

    @Test
    void heavyDamageInventsNothingAndNeverClaimsAWholeListWithoutOne() throws IOException {
        for (int seed = 0; seed < 8; seed++) {
            var random = new Random(seed * 7919L);
            byte[] bytes = withPagesDestroyed(random, 12);
            int length = seed % 2 == 0 ? bytes.length : random.nextInt(bytes.length / 2, bytes.length);

            Salvaged got = salvage(Arrays.copyOf(bytes, length));

            int missing = original.size() - got.rows().size();
            assertThat(got.rows().stream().filter(row -> !original.contains(row)))
                    .as("seed %d", seed)
                    .isEmpty();
            assertThat(got.rows().size()).isEqualTo(got.losses().rescued()).isGreaterThan(20);
            assertThat(got.losses().lost().size())
                    .as("seed %d", seed)
                    .isBetween(got.losses().complete() ? missing : 0, missing);
        }
    }

    @Test
    void aFileThatEndsInsideALongRowDoesNotCompleteIt() throws IOException {
        int lastPartOfARow = Jdbi.create("jdbc:sqlite:" + prepared.resolve("onsite.db"))
                .withHandle(handle -> handle.createQuery(
                                "select max(pageno) from dbstat where name = 'drafts' and pagetype = 'overflow'")
                        .mapTo(Integer.class)
                        .one());

        Salvaged got = salvage(Arrays.copyOf(whole, (lastPartOfARow - 1) * PAGE + 100));

        assertThat(got.rows().stream().filter(row -> !original.contains(row))).isEmpty();
    }

    @Test
    void randomBytesLeaveOnlyRowsThatCanBeExported() throws IOException {
        for (int seed = 0; seed < 6; seed++) {
            var random = new Random(seed * 7919L);
            byte[] bytes = whole.clone();
            for (int i = 0; i < 60; i++) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            Path file = Files.write(folder.resolve(seed + ".db"), bytes);

            try (ReadOnlyStoreOpener readable = ReadOnlyStoreOpener.ofBackup(file, MIGRATIONS)) {
                Store store = readable.store();
                var out = new ByteArrayOutputStream();
                new ExportArchive(store, store.journal(), (_, _, _) -> Optional.empty()).write(out, NOW.toInstant());
                assertThat(ColumnCodecs.json(out.toString(StandardCharsets.UTF_8))
                                .get("entries"))
                        .as("seed %d", seed)
                        .hasSizeGreaterThan(30);
            }
        }
    }

    @Test
    void aDestroyedHeaderCostsNoRow() throws IOException {
        byte[] bytes = whole.clone();
        Arrays.fill(bytes, 0, PAGE, (byte) 0);

        assertThat(salvage(bytes).rows().equals(original)).isTrue();
    }

    @Test
    void commitsInTheLogAreRescuedUpToTheFirstDamagedOne() throws IOException {
        Path live = Files.write(folder.resolve("live.db"), whole);
        Path copy = folder.resolve("onsite.db");
        try (Store store = Store.open(live)) {
            for (String id : List.of("first", "second")) {
                store.journal()
                        .entries(ApplicationEntries.WIN)
                        .put(id, new JournalEntryKind.Text(id), FullJournal.NOON);
            }
            byte[] wal = Files.readAllBytes(SqliteBackend.wal(live));
            wal[wal.length - 100] ^= 1;
            Files.write(SqliteBackend.wal(copy), wal);
        }
        byte[] bytes = whole.clone();
        Arrays.fill(bytes, 0, PAGE, (byte) 1);
        Files.write(copy, bytes);

        DatabaseRecovery recovery = DatabaseRecovery.run(copy, MIGRATIONS, NOW).orElseThrow();

        assertThat(recovery.damaged()).hasBinaryContent(bytes);
        try (Store store = Store.open(copy)) {
            assertThat(store.journal().entries(ApplicationEntries.WIN).current())
                    .extracting(JournalEntry::id)
                    .hasSize(41)
                    .contains("first")
                    .doesNotContain("second");
            FullJournal.fill(store, store.journal(), new Random(99));
        }
    }

    @Test
    void aWholeDatabaseIsLeftAlone() throws IOException {
        Path file = Files.write(folder.resolve("onsite.db"), whole);

        assertThat(DatabaseRecovery.run(file, MIGRATIONS, NOW)).isEmpty();
        assertThat(Arrays.equals(Files.readAllBytes(file), whole)).isTrue();
    }

    @Test
    void aFileWithoutAnyRowIsPutAside() throws IOException {
        Path file = Files.writeString(folder.resolve("onsite.db"), "notes\n".repeat(5_000));

        DatabaseRecovery recovery = DatabaseRecovery.run(file, MIGRATIONS, NOW).orElseThrow();

        assertThat(recovery.losses()).isEqualTo(new DataLossReport(List.of(), false, 0));
        assertThat(recovery.damaged()).content().startsWith("notes");
    }

    @Test
    void anOlderFormatKeepsItsRoundsAndDesignInterviews() throws IOException {
        Path content = RecordedVersion.LAST.exercises(folder);
        Path home = RecordedVersion.LAST.open(RecordedVersion.Source.FOLDER, folder, content);
        Migrations migrations = RecordedVersion.surroundings(home, content).migrations();
        Path file = home.resolve("onsite.db");
        Path intact = Files.copy(file, folder.resolve("intact.db"));
        destroyRoot(file, "entries");

        DatabaseRecovery recovery = DatabaseRecovery.run(file, migrations, NOW).orElseThrow();

        assertThat(recovery.losses().lost()).isEmpty();
        assertThat(recovery.losses().complete()).isTrue();
        Store.open(intact, migrations).close();
        assertThat(sessions(file)).isNotEmpty().isEqualTo(sessions(intact));
        assertThat(rows(file)).isEqualTo(rows(intact));
        try (Store store = Store.open(file)) {
            assertThat(new MockEventLog(store.journal()).startingWith(RoundPlan.class))
                    .isNotEmpty();
            assertThat(new SessionEventLog<>(store.journal(), DesignEntries.KIND).latest(1))
                    .isNotEmpty();
        }
    }

    @Test
    void aRowThatTheConversionDropsIsNotListedAsLost() throws IOException {
        Path file = folder.resolve("onsite.db");
        var source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + file);
        MIGRATIONS.create(source, 232);
        Jdbi.create(source)
                .useHandle(handle -> handle.execute(
                        "insert into entries (person, kind, id, body, at) values (1, 'remark', 'a', '{}', 0)"));
        destroyRoot(file, "drafts");

        assertThat(DatabaseRecovery.run(file, MIGRATIONS, NOW).orElseThrow().losses())
                .isEqualTo(new DataLossReport(List.of(), true, 1));
    }

    @Test
    void aNewerFormatIsRefusedEvenIfItsMigrationIsJava() throws IOException {
        Path file = Files.write(folder.resolve("onsite.db"), whole);
        Jdbi.create("jdbc:sqlite:" + file)
                .useHandle(
                        handle -> handle.execute(
                                "update flyway_schema_history set version = '999', script = replace(script, '234', '999') where version = '234'"));
        destroyRoot(file, "drafts");

        assertThatThrownBy(() -> DatabaseRecovery.run(file, MIGRATIONS, NOW))
                .isInstanceOf(StoreUnusableException.class)
                .hasMessageContaining("999");
    }

    /// The root of a large table only points to the pages that have its rows.
    private static void destroyRoot(Path file, String table) throws IOException {
        int root = Jdbi.create("jdbc:sqlite:" + file)
                .withHandle(handle -> handle.select("select rootpage from sqlite_schema where name = ?", table)
                        .mapTo(Integer.class)
                        .one());
        byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, (root - 1) * PAGE, root * PAGE, (byte) 0);
        Files.write(file, bytes);
    }

    /// The session of each event of a mock round or a design interview.
    private static List<String> sessions(Path file) {
        return Jdbi.create("jdbc:sqlite:" + file)
                .withHandle(handle -> handle.createQuery(
                                "select id from entries where kind in ('session', 'design-interview') order by n")
                        .mapTo(String.class)
                        .list());
    }
}
