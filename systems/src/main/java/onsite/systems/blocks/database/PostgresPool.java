package onsite.systems.blocks.database;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Clock;
import java.time.Duration;
import onsite.systems.blocks.resilience.CircuitBreaker;
import onsite.systems.blocks.resilience.OutageLogger;
import onsite.systems.blocks.resilience.Unavailable;
import org.jdbi.v3.core.ConnectionFactory;

/// A PostgreSQL connection pool with a circuit breaker, which distinguishes "busy" from "down". A pool alone makes
/// callers wait in both cases. That's right if all connections are in use. But if the server is down, every thread
/// would soon be waiting, even those that could have answered from a cache.
///
/// So the first caller waits a quarter of a second, and then all callers fail fast. Twice a second, one caller may
/// probe whether PostgreSQL is back.
final class PostgresPool implements ConnectionFactory {
    static final String DOWN = "The database is down. Try again in a moment.";

    private static final int WAIT_MILLIS = 250;
    private static final int WAITS_MAX = 120;

    private final HikariDataSource connections;
    private final OutageLogger outage = new OutageLogger("PostgreSQL");
    private final CircuitBreaker breaker = new CircuitBreaker(
            new CircuitBreaker.Settings(1, Duration.ofSeconds(1), Duration.ofMillis(500), 1), Clock.systemUTC());

    PostgresPool(HikariDataSource connections) {
        this.connections = connections;
        connections.setConnectionTimeout(WAIT_MILLIS);
        // Otherwise the pool keeps trying to fill itself, with pauses that grow to five seconds.
        connections.setMinimumIdle(0);
        // For a server that stops answering without closing its connections
        connections.addDataSourceProperty("loginTimeout", "10");
        connections.addDataSourceProperty("socketTimeout", "30");
    }

    /// @throws Unavailable if PostgreSQL is down, or if no connection is free for 30 seconds
    @Override
    public Connection openConnection() throws SQLException {
        var call = breaker.begin().orElseThrow(() -> new Unavailable(DOWN));
        for (int wait = 0; wait < WAITS_MAX; wait++) {
            try {
                Connection connection = connections.getConnection();
                call.succeeded();
                outage.succeeded();
                return connection;
            } catch (SQLTransientConnectionException e) {
                // The cause is why the pool couldn't open another connection.
                if (e.getCause() != null && connections.getHikariPoolMXBean().getTotalConnections() == 0) {
                    call.failed();
                    outage.failed(e);
                    throw new Unavailable(DOWN);
                }
            }
        }
        throw new Unavailable("The database is too busy. Try again in a moment.");
    }

    /// Whether a query failed because its connection did: class 08 and 57P in appendix A of
    /// PostgreSQL's manual.
    static boolean isBroken(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql
                    && String.valueOf(sql.getSQLState()).matches("08...|57P..")) {
                return true;
            }
        }
        return false;
    }
}
