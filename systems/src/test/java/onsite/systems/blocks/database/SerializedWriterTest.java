package onsite.systems.blocks.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class SerializedWriterTest {
    private static final Sql ADD = new Sql("INSERT INTO numbers VALUES (?)");

    @Test
    void waitingChangesShareACommitAndOneThatFailsIsUndoneAlone(@TempDir Path folder) throws Exception {
        var jdbi = Jdbi.create("jdbc:sqlite:" + folder.resolve("data.db"));
        try (var writer = new SerializedWriter(folder.resolve("lock"));
                Handle own = jdbi.open();
                Handle first = jdbi.open();
                Handle second = jdbi.open();
                Handle third = jdbi.open()) {
            own.execute("CREATE TABLE numbers (n INTEGER PRIMARY KEY)");
            Set<Handle> used = ConcurrentHashMap.newKeySet();
            var changes = new ArrayList<FutureTask<Integer>>();
            for (Handle handle : List.of(first, second, third)) {
                int number = changes.size() + 1;
                changes.add(new FutureTask<>(() -> writer.write(handle, db -> {
                    used.add(db);
                    ADD.execute(db, number);
                    ADD.execute(db, number == 2 ? 0 : -number); // 0 is taken
                    return number;
                })));
            }
            // They line up while another change is being written.
            writer.write(own, db -> {
                changes.forEach(SerializedWriterTest::startAndLetWait);
                return ADD.execute(db, 0);
            });

            assertThat(changes.get(0).get()).isEqualTo(1);
            assertThat(changes.get(2).get()).isEqualTo(3);
            assertThatThrownBy(changes.get(1)::get).hasMessageContaining("UNIQUE");
            assertThat(used).hasSize(1);
            assertThat(new Sql("SELECT n FROM numbers").list(own, row -> row.getInt(1)))
                    .containsExactlyInAnyOrder(0, 1, -1, 3, -3);
        }
    }

    private static void startAndLetWait(Runnable change) {
        Thread thread = Thread.ofPlatform().start(change);
        while (thread.getState() != Thread.State.WAITING) {
            LockSupport.parkNanos(1_000_000);
        }
    }
}
