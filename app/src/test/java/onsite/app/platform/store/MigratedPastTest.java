package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import onsite.app.ApiClient;
import onsite.app.TestGroup;
import onsite.app.platform.store.database.SchemaVersion;
import onsite.migrations.Migrations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A newer Onsite migrates a group's database while this one is running.
@Tag("slow")
@Timeout(120)
class MigratedPastTest {
    private static final String MIGRATE =
            "update flyway_schema_history set version = '9999'" + " where version = '" + Migrations.NEWEST + "'";

    /// The lock that all writers share, in every version.
    private static final long GROUP_KEY = 0x6f6e73697465L;

    @Test
    void serversAndWorkersStopWritingAndHealthSaysWhy(@TempDir Path home) throws Exception {
        try (var group = TestGroup.start(home, Map.of("ONSITE_JUDGING", "no"), Clock.systemUTC());
                Store worker = Store.join(group.asWorker());
                Connection newer = DriverManager.getConnection(group.database())) {
            ApiClient ada = group.signedIn("Ada");
            String draft = "/api/v1/drafts/two-sum/python";
            assertThat(ada.put(draft, "{\"source\": \"before\"}").statusCode()).isLessThan(300);
            assertThat(group.nobody().get("/health").statusCode()).isEqualTo(200);

            execute(newer, MIGRATE);

            ApiClient.assertProblem(ada.put(draft, "{\"source\": \"after\"}"), 503, "newer version");
            ApiClient.assertProblem(group.nobody().get("/health"), 503, "its format is 9999");
            assertThatThrownBy(worker::check).isInstanceOf(StoreUnusableException.class);
            for (WriteScope scope : List.<WriteScope>of(new PersonId(1), GroupScope.ACCOUNTS, GroupScope.EVERYTHING)) {
                assertThatThrownBy(() -> worker.inTransaction(scope, () -> {}))
                        .isInstanceOf(StoreUnusableException.class);
            }
        }
    }

    @Test
    void aWriteThatWaitedForTheMigrationSeesItsVersion() throws Exception {
        String url = Databases.newPostgreSql();
        try (Store store = Store.open(url);
                Connection newer = DriverManager.getConnection(url)) {
            newer.setAutoCommit(false);
            execute(newer, "select pg_advisory_xact_lock(" + GROUP_KEY + ")");
            execute(newer, MIGRATE);
            var writing = CompletableFuture.supplyAsync(() -> store.person("Ada", Instant.EPOCH));
            awaitWaiter(newer, writing);

            newer.commit();

            assertThatThrownBy(writing::join).hasCauseInstanceOf(StoreUnusableException.class);
        }
    }

    @Test
    void aMigrationWaitsForTheWritesUnderWay() throws Exception {
        String url = Databases.oldPostgreSql(231);
        try (Connection older = DriverManager.getConnection(url)) {
            older.setAutoCommit(false);
            execute(older, "select pg_advisory_xact_lock_shared(" + GROUP_KEY + ")");
            var opening = CompletableFuture.runAsync(() -> Store.open(url).close());
            awaitWaiter(older, opening);
            assertThat(SchemaVersion.version(older)).contains("231");

            older.commit();

            opening.join();
            assertThat(SchemaVersion.version(older)).contains(Migrations.NEWEST);
        }
    }

    private static void awaitWaiter(Connection connection, CompletableFuture<?> work) throws SQLException {
        String waiters = "select 1 from pg_locks where locktype = 'advisory' and not granted"
                + " and database = (select oid from pg_database where datname = current_database())";
        while (true) {
            assertThat(work).isNotDone();
            try (var query = connection.prepareStatement(waiters);
                    var rows = query.executeQuery()) {
                if (rows.next()) {
                    return;
                }
            }
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
