package onsite.app.store;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool.PoolInitializationException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import org.flywaydb.core.api.FlywayException;

/// Connects a [Store] to its database, or explains why that database can't be used.
final class Opening {
    private Opening() {}

    /// Also refuses a database that a newer version has written to.
    static Store open(Engine engine) {
        Store store = connect(engine);
        try {
            Optional<String> sign = store.read(Newer::sign);
            if (sign.isPresent()) {
                // Damage can look like something new.
                throw engine instanceof Sqlite && !Sqlite.isWhole(engine.place())
                        ? StoreUnusable.damaged(engine.place(), null)
                        : StoreUnusable.newer(engine.place(), sign.get());
            }
            return store;
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    static Store connect(Engine engine) {
        HikariDataSource source = null;
        try {
            source = new HikariDataSource(engine.config());
            engine.migrate(source);
            return new Store(
                    engine,
                    source,
                    engine instanceof Sqlite ? Optional.of(DataFile.watch(engine.place())) : Optional.empty());
        } catch (FlywayException | PoolInitializationException | StoreException | SQLException | IOException e) {
            if (source != null) {
                source.close();
            }
            throw refusal(engine, e);
        }
    }

    static StoreException refusal(Engine engine, Exception e) {
        if (e instanceof StoreException explained) {
            return explained;
        }
        if (engine instanceof PostgreSql shared && !engine.isFull(e)) {
            return shared.refusal(e);
        }
        if (Sqlite.isDamaged(e)) {
            return StoreUnusable.damaged(engine.place(), e);
        }
        return engine.isFull(e)
                ? new DiskFull(engine.place(), e)
                : new StoreException(
                        "The database "
                                + engine.place()
                                + " can't be used: it can't be opened, or isn't from Onsite. To"
                                + " start over, move it to another folder.",
                        e);
    }
}
