package onsite.app.platform.store.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import onsite.app.platform.store.Databases;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.OnBothDatabases;
import onsite.app.platform.store.Store;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class DatabasePubSubTest {
    private static final String CATCH_UP = "catch up";

    @TempDir
    Path folder;

    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    @OnBothDatabases
    void aListenerHearsWhatWasCommittedOnItsTopic(Databases database) throws Exception {
        try (Store store = database.open(folder, "signals")) {
            store.signals().listen("round", heard::add, () -> heard.add(CATCH_UP));
            if (database == Databases.POSTGRESQL) {
                assertThat(heard.take()).isEqualTo(CATCH_UP);
            }
            store.signals().send("rounds", "another topic");
            assertThatIllegalStateException()
                    .isThrownBy(() -> store.inTransaction(GroupScope.EVERYTHING, () -> {
                        store.signals().send("round", "rolled back");
                        throw new IllegalStateException();
                    }));
            store.inTransaction(GroupScope.EVERYTHING, () -> store.signals().send("round", "one two"));
            store.signals().send("round", "");

            assertThat(heard.take()).isEqualTo("one two");
            assertThat(heard.take()).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void aListenerCatchesUpAfterALostConnection() throws Exception {
        try (Store store = Databases.POSTGRESQL.open(folder, "signals")) {
            store.signals().listen("round", heard::add, () -> heard.add(CATCH_UP));
            assertThat(heard.take()).isEqualTo(CATCH_UP);

            store.read(handle -> handle.select("select pg_terminate_backend(pid) from pg_stat_activity"
                            + " where datname = current_database()"
                            + " and query in ('listen onsite', 'select 1')")
                    .mapToMap()
                    .list());

            assertThat(heard.take()).isEqualTo(CATCH_UP);
            store.signals().send("round", "again");
            assertThat(heard.take()).isEqualTo("again");
        }
    }
}
