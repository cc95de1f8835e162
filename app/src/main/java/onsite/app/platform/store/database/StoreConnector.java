package onsite.app.platform.store.database;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool.PoolInitializationException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import onsite.app.platform.store.DiskFullException;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.store.StoreUnusableException;
import onsite.app.platform.store.TemporaryFiles;
import onsite.migrations.Exercises;
import onsite.migrations.Migrations;
import org.flywaydb.core.api.FlywayException;

/// Connects a [Store] to its database, or explains why that database can't be used.
public final class StoreConnector {
    private StoreConnector() {}

    /// Also refuses a database that a newer version has written to.
    public static Store open(DatabaseDialect dialect, Migrations migrations) {
        TemporaryFiles.deleteLeftovers();
        Store store = connect(dialect, migrations);
        try {
            Optional<String> sign = store.read(NewerVersionCheck::sign);
            if (sign.isPresent()) {
                // Damage can look like something new.
                throw dialect instanceof SqliteBackend && !SqliteBackend.isIntact(dialect.place())
                        ? StoreUnusableException.damaged(dialect.place(), null)
                        : StoreUnusableException.newer(dialect.place(), sign.get());
            }
            if (store.isShared()) {
                RestoreCheck.run(store);
            }
            return store;
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    public static Store connect(DatabaseDialect dialect, Migrations migrations) {
        HikariDataSource source = null;
        try {
            source = new HikariDataSource(dialect.config());
            dialect.migrate(source, migrations);
            return new Store(
                    dialect,
                    source,
                    dialect instanceof SqliteBackend
                            ? Optional.of(DatabaseFileMonitor.watch(dialect.place()))
                            : Optional.empty(),
                    migrations);
        } catch (FlywayException | PoolInitializationException | StoreException | SQLException | IOException e) {
            if (source != null) {
                source.close();
            }
            throw refusal(dialect, e);
        }
    }

    static StoreException refusal(DatabaseDialect dialect, Exception e) {
        if (e instanceof StoreException explained) {
            return explained;
        }
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof Exercises.UnreadableException) {
                return new StoreException(String.valueOf(cause.getMessage()), e);
            }
        }
        if (dialect instanceof PostgreSqlBackend shared && !dialect.isFull(e)) {
            return shared.refusal(e);
        }
        if (SqliteBackend.isDamaged(e)) {
            return StoreUnusableException.damaged(dialect.place(), e);
        }
        return dialect.isFull(e)
                ? new DiskFullException(dialect.place(), e)
                : new StoreException(
                        "The database "
                                + dialect.place()
                                + " can't be used: it can't be opened, or isn't from Onsite. To"
                                + " start over, move it to another folder.",
                        e);
    }
}
