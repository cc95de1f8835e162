package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import onsite.app.platform.store.export.ImportResult;
import onsite.app.platform.store.export.LoadedExport;
import onsite.exercise.Language;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// On PostgreSQL, a draft only waits for its owner's other writes.
@Timeout(120)
@Tag("slow")
class GroupDraftsTest {
    private static long save(Store store, String source) {
        return store.journal()
                .drafts()
                .save(
                        DraftKey.at("two-sum", Language.JAVA),
                        new Draft.Text(source, Optional.empty()),
                        Draft.Origin.UNKNOWN,
                        0,
                        List.of(),
                        Instant.EPOCH)
                .version();
    }

    @Test
    void aDraftIsSavedWhileSomebodyElseWrites() {
        try (Store store = Store.open(Databases.newPostgreSql())) {
            long version = store.write(
                    store.person("Bob", Instant.EPOCH),
                    _ -> CompletableFuture.supplyAsync(() -> save(store, "a")).join());

            assertThat(version).isEqualTo(1);
        }
    }

    @Test
    void simultaneousSavesGetOneVersionEach() throws Exception {
        try (Store store = Store.open(Databases.newPostgreSql());
                var threads = Executors.newFixedThreadPool(4)) {
            List<Callable<Long>> saves = IntStream.range(0, 20)
                    .<Callable<Long>>mapToObj(i -> () -> save(store, "text " + i))
                    .toList();

            assertThat(threads.invokeAll(saves)).map(Future::resultNow).doesNotHaveDuplicates();
        }
    }

    @Test
    void theGroupWritesWhileAnImportIsAtItsDrafts(@TempDir Path folder) throws Exception {
        try (Store store = Store.open(Databases.newPostgreSql());
                Store laptop = Store.open(folder.resolve("onsite.db"));
                var threads = Executors.newCachedThreadPool()) {
            save(laptop, "brought along");
            var copy = new LoadedExport(laptop, text -> text, store, store.journal());

            Future<ImportResult> imported = store.write(PersonId.LOCAL, handle -> {
                Future<ImportResult> begun = threads.submit(() -> copy.restore(_ -> false, Instant.EPOCH));
                while (!begun.isDone() && !store.hasWaitingWriter(PersonId.LOCAL)) {
                    Thread.onSpinWait();
                }
                assertThat(locks(handle, "granted and mode = 'ExclusiveLock'"))
                        .as("only ours")
                        .isEqualTo(1);
                return begun;
            });

            imported.get();
            assertThat(store.journal().drafts().find(DraftKey.at("two-sum", Language.JAVA)))
                    .isPresent();
        }
    }

    private static int locks(Handle handle, String condition) {
        return handle.select("select count(*) from pg_locks join pg_database d on d.oid = database where"
                        + " datname = current_database() and locktype = 'advisory' and "
                        + condition)
                .mapTo(Integer.class)
                .one();
    }
}
