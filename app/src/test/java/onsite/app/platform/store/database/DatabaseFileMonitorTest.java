package onsite.app.platform.store.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.stream.IntStream;
import onsite.app.career.applications.ApplicationEntries;
import onsite.app.platform.store.FullJournal;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoreUnusableException;
import onsite.migrations.Exercises;
import onsite.migrations.Migrations;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.sqlite.SQLiteDataSource;

/// What people do to a data folder while Onsite has it open, or between versions.
class DatabaseFileMonitorTest {
    @TempDir
    private static Path prepared;

    @TempDir
    private Path folder;

    private Path file;
    private Store store;

    @BeforeAll
    static void prepare() {
        Store.open(prepared.resolve("empty.db")).close();
    }

    @BeforeEach
    void open() throws IOException {
        file = Files.copy(prepared.resolve("empty.db"), folder.resolve("onsite.db"));
        store = Store.open(file);
        win(store, "first");
    }

    @AfterEach
    void close() {
        store.close();
    }

    private static void win(Store store, String id) {
        store.journal().entries(ApplicationEntries.WIN).put(id, new JournalEntryKind.Text(id), FullJournal.NOON);
    }

    private static List<String> wins(Store store) {
        return store.journal().entries(ApplicationEntries.WIN).current().stream()
                .map(JournalEntry::id)
                .toList();
    }

    private void assertRefused(String words) {
        assertThatThrownBy(() -> win(store, "refused"))
                .isInstanceOf(StoreUnusableException.class)
                .hasMessageContaining(words);
    }

    private void sql(String statement) {
        Jdbi.create("jdbc:sqlite:" + file).useHandle(handle -> handle.execute(statement));
    }

    @Test
    void aCopyOfTheFileAloneHasEverythingOnceItHasSettled() throws IOException {
        store.checkpoint();

        try (Store copy = Store.open(Files.copy(file, folder.resolve("copy.db")))) {
            assertThat(wins(copy)).containsExactly("first");
        }
    }

    @Test
    void aDeletedFileTakesNothingButCanStillBeRead() throws IOException {
        Files.delete(file);

        assertRefused("was deleted or moved");
        assertThat(wins(store)).containsExactly("first");
    }

    @Test
    void aFileThatIsDeletedDuringACommitIsNotAcknowledged() {
        assertThatThrownBy(() -> store.inTransaction(GroupScope.EVERYTHING, () -> {
                    win(store, "second");
                    assertThat(file.toFile().delete()).isTrue();
                }))
                .isInstanceOf(StoreUnusableException.class);
    }

    @Test
    void aDeletedLogIsNoticed() throws IOException {
        Files.delete(SqliteBackend.wal(file));

        assertRefused("was replaced");
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "true, 3", "false, 0", "false, 3"})
    void anEarlierOrLaterCopyInItsPlaceIsNoticedAndLeftAsItIs(boolean moved, int more) throws IOException {
        Path other = Files.copy(prepared.resolve("empty.db"), folder.resolve("other.db"));
        try (Store elsewhere = Store.open(other)) {
            IntStream.range(0, more).forEach(i -> win(elsewhere, "other" + i));
        }
        byte[] bytes = Files.readAllBytes(other);
        store.checkpoint();
        if (moved) {
            Files.move(other, file, StandardCopyOption.REPLACE_EXISTING);
        } else {
            Files.write(file, bytes);
            Files.setLastModifiedTime(file, FileTime.from(FullJournal.NOON));
        }

        assertRefused("was replaced");
        store.close();
        assertThat(file).hasBinaryContent(bytes);
    }

    @Test
    void anotherOnsiteThatWritesAndSettlesIsNoReplacement() {
        try (Store other = Store.open(file)) {
            for (int i = 0; i < 5; i++) {
                win(other, "there" + i);
                other.checkpoint();
                win(store, "here" + i);
                store.checkpoint();
            }
        }

        assertThat(wins(store)).hasSize(11);
    }

    @Test
    void tablesThatANewerVersionMigratesTakeNothingMore() {
        sql("update flyway_schema_history set version = '9999'");

        assertRefused("comes from a newer version");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "kind = 'habit' | unknown kind \"habit\"",
                "body = json_set(body, '$.mood', 3) | unknown field \"mood\""
            })
    void entriesThatThisVersionDoesNotKnowAreRefused(String change, String words) throws IOException {
        store.close();
        sql("update entries set " + change);
        byte[] before = Files.readAllBytes(file);

        assertThatThrownBy(() -> Store.open(file)).hasMessageContainingAll("comes from a newer version", words);
        assertThat(file).hasBinaryContent(before);
    }

    @Test
    void theLatestDailyBackupsAreKeptAndThoseMadeByHand() {
        ZonedDateTime noon = FullJournal.NOON.atZone(ZoneOffset.UTC);
        BackupService backups = store.backups();
        backups.save(store, backups.folder().resolve(BackupService.manualName(noon)), noon.toInstant());
        for (int hours = 24; hours <= 10 * 24; hours += 6) {
            backups.daily(store, noon.plusHours(hours));
        }

        assertThat(backups.all())
                .extracting(each -> each.file().getFileName().toString())
                .hasSize(8)
                .startsWith("daily-2026-03-12.db")
                .endsWith("daily-2026-03-06.db", "manual-2026-03-02-120000.db");
    }

    @Test
    void aDailyBackupHasNoTranscripts() throws IOException {
        sql("insert into entries values (9, 1, 'transcript', 'a/1', '{\"said\":\"a secret\"}', 1)");

        store.backups().daily(store, FullJournal.NOON.atZone(ZoneOffset.UTC));

        byte[] copy = Files.readAllBytes(store.backups().all().getFirst().file());
        assertThat(new String(copy, StandardCharsets.ISO_8859_1))
                .contains("first")
                .doesNotContain("a secret");
    }

    @Test
    void aMigrationLeavesACopyOfTheOlderVersion() throws Exception {
        Path old = folder.resolve("old.db");
        var source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + old);
        new Migrations(Exercises.NONE).sqlite(source, "212").migrate();

        Store.open(old).close();

        BackupService.Backup backup = new BackupService(old).all().getFirst();
        assertThat(backup.reason()).isEqualTo(BackupService.Reason.UPDATE);
        try (Connection copy = SqliteBackend.connect(backup.file(), true)) {
            assertThat(SchemaVersion.version(copy)).contains("212");
        }
    }
}
