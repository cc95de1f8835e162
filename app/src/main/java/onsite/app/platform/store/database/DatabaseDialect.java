package onsite.app.platform.store.database;

import com.zaxxer.hikari.HikariConfig;
import java.nio.file.Path;
import java.util.function.Function;
import javax.sql.DataSource;
import onsite.app.platform.store.WriteScope;
import onsite.migrations.Migrations;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/// The differences between SQLite and PostgreSQL. All other SQL is the same for both.
public sealed interface DatabaseDialect permits SqliteBackend, PostgreSqlBackend {
    /// Where the data is, for messages.
    Path place();

    HikariConfig config();

    /// Creates or updates the tables.
    void migrate(DataSource source, Migrations migrations);

    /// Runs queries on one consistent snapshot, without blocking writers.
    <T> T snapshot(Jdbi jdbi, Function<Handle, T> queries);

    WriteLocks newWriteLocks();

    /// Blocks the writes that conflict with this scope, in every process, until the transaction ends.
    void lock(Handle handle, WriteScope scope);

    /// Whether another program kept the database locked for too long.
    boolean isBusy(Throwable failure);

    boolean isFull(Throwable failure);
}
