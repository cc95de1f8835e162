package onsite.app.platform.store.database;

import com.zaxxer.hikari.HikariConfig;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.store.WriteScope;
import onsite.migrations.Migrations;
import org.flywaydb.core.api.FlywayException;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.Query;
import org.jdbi.v3.core.transaction.TransactionIsolationLevel;
import org.postgresql.util.PSQLException;

/// A database on a server, for a group. It starts with the tables of V211.
///
/// @param migrates false for a worker, which must not change the tables under a running server
public record PostgreSqlBackend(DatabaseUrl url, boolean migrates) implements DatabaseDialect {
    public static final int CONNECTIONS = 10;

    /// Leaves some connections to readers, even while all writers wait.
    public static final int WRITERS_MAX = CONNECTIONS - 3;

    /// How long a query waits for a connection. During an [DatabaseCircuitBreaker], it doesn't wait at all.
    private static final int PATIENCE_MILLIS = 3000;

    /// The advisory lock that all writers share. Older versions take it exclusively, so don't change it.
    private static final long GROUP_KEY = 0x6f6e73697465L;

    private static final long ACCOUNTS_KEY = GROUP_KEY + 1;

    private static final String VERSION = "select version from flyway_schema_history"
            + " where success and version is not null order by installed_rank desc limit 1";

    @Override
    public Path place() {
        return Path.of(url.name());
    }

    @Override
    public HikariConfig config() {
        var config = new HikariConfig();
        config.setPoolName("store");
        config.setJdbcUrl(url.jdbc());
        config.setDataSourceProperties(properties(url));
        config.setConnectionTimeout(PATIENCE_MILLIS);
        config.setValidationTimeout(PATIENCE_MILLIS / 3);
        config.setMaximumPoolSize(CONNECTIONS);
        config.setMinimumIdle(1);
        return config;
    }

    /// The options in the address take precedence.
    static Properties properties(DatabaseUrl url) {
        Properties properties = url.properties();
        properties.putIfAbsent("ApplicationName", "onsite");
        properties.putIfAbsent("connectTimeout", "2");
        properties.putIfAbsent("socketTimeout", "60");
        properties.putIfAbsent("tcpKeepAlive", "true");
        return properties;
    }

    @Override
    public void migrate(DataSource source, Migrations migrations) {
        Optional<String> version = SchemaVersion.knownVersion(source, place());
        if (migrates && version.isPresent() && !version.get().equals(Migrations.NEWEST)) {
            migrateAlone(source, migrations);
        } else if (migrates) {
            migrations.postgreSql(source).migrate();
        } else if (version.filter(Migrations.NEWEST::equals).isEmpty()) {
            throw new StoreException("The database "
                    + url
                    + " has no tables of this version of Onsite that this user"
                    + " may read. Start a server first, with ./onsite serve --database.");
        }
    }

    /// Waits for the writes of older servers and workers, and blocks new ones until they can see the new version.
    private static void migrateAlone(DataSource source, Migrations migrations) {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("select set_config('idle_in_transaction_session_timeout', '0', true),"
                    + " pg_advisory_xact_lock(" + GROUP_KEY + ")");
            migrations.postgreSql(source).migrate();
            connection.rollback();
        } catch (SQLException e) {
            throw new FlywayException("The database can't be locked.", e);
        }
    }

    /// @throws StoreUnusableException if a newer Onsite has migrated the tables
    public void checkVersion(Handle handle) {
        handle.select(VERSION)
                .mapTo(String.class)
                .findOne()
                .ifPresent(version -> NewerVersionCheck.refuse(place(), version));
    }

    @Override
    public <T> T snapshot(Jdbi jdbi, Function<Handle, T> queries) {
        return jdbi.inTransaction(TransactionIsolationLevel.REPEATABLE_READ, handle -> queries.apply(handle));
    }

    @Override
    public WriteLocks newWriteLocks() {
        return WriteLocks.perScope(WRITERS_MAX);
    }

    /// Takes the group's lock first, and then at most one more, so these locks can't deadlock. If a machine
    /// vanishes while it holds them, PostgreSQL ends its session, so that the others can go on.
    ///
    /// The version is read in the same round trip, but by a second statement. The first one's snapshot is from
    /// before its wait, so it would miss a migration that held the lock.
    ///
    /// @throws StoreUnusableException if a newer Onsite has migrated the tables
    @Override
    public void lock(Handle handle, WriteScope scope) {
        String timeouts = "select set_config('idle_in_transaction_session_timeout', '10s', true) as idle,"
                + " set_config('lock_timeout', '30s', true) as waiting, ";
        String sharedAndOwn = timeouts + "pg_advisory_xact_lock_shared(?), pg_advisory_xact_lock(?); " + VERSION;
        Query locking = switch (scope) {
            case PersonId person -> handle.select(sharedAndOwn, GROUP_KEY, -person.n());
            case GroupScope.ACCOUNTS -> handle.select(sharedAndOwn, GROUP_KEY, ACCOUNTS_KEY);
            case GroupScope.EVERYTHING -> handle.select(timeouts + "pg_advisory_xact_lock(?); " + VERSION, GROUP_KEY);
        };
        String version = locking.execute((executing, context) -> {
            try (context) {
                Statement statement = executing.get();
                var _ = statement.getMoreResults();
                ResultSet row = statement.getResultSet();
                return row.next() ? row.getString(1) : Migrations.NEWEST;
            }
        });
        NewerVersionCheck.refuse(place(), version);
    }

    @Override
    public boolean isBusy(Throwable failure) {
        return hasState(failure, "55P03") // lock_not_available
                || hasState(failure, "40P01"); // deadlock_detected: two people import the same ids at once
    }

    @Override
    public boolean isFull(Throwable failure) {
        return hasState(failure, "53100"); // disk_full
    }

    /// Whether the connection failed, or the database is starting or stopping.
    public static boolean isDown(Throwable failure) {
        return hasState(failure, "08")
                || hasState(failure, "57P")
                || hasState(failure, "25P03") // idle_in_transaction_session_timeout
                || causes(failure).anyMatch(SQLTransientConnectionException.class::isInstance);
    }

    public static boolean isForbidden(Throwable failure) {
        return hasState(failure, "42501"); // insufficient_privilege
    }

    static boolean isCrowded(Throwable failure) {
        return hasState(failure, "53300"); // too_many_connections
    }

    /// Explains why the first connection failed.
    StoreException refusal(Exception failure) {
        return new StoreException("The database " + url + " can't be used: " + reason(failure) + ".", failure);
    }

    private String reason(Exception failure) {
        if (hasState(failure, "28P01")) { // invalid_password
            return "it refused the user or the password";
        }
        if (hasState(failure, "3D000")) { // invalid_catalog_name
            return "it doesn't exist. Create it with createdb " + url.name();
        }
        if (hasState(failure, "25006")) { // read_only_sql_transaction
            return "it's read-only, so connect to the primary as a user who may write";
        }
        if (isCrowded(failure)) {
            return "it has too many connections already";
        }
        if (causes(failure).anyMatch(UnknownHostException.class::isInstance)) {
            return "its host name is unknown";
        }
        if (causes(failure)
                .anyMatch(each -> each instanceof SocketException || each instanceof SocketTimeoutException)) {
            return "PostgreSQL doesn't answer there";
        }
        // One SQLSTATE covers many causes, such as certificates, options and pg_hba.conf. Only the message tells which.
        return causes(failure)
                .filter(PSQLException.class::isInstance)
                .findFirst()
                .map(each -> String.valueOf(each.getMessage()).replaceAll("(?s)^(?:FATAL|ERROR): |\\.?(?:\n.*)?$", ""))
                .map(message -> advice(failure, message) + " (" + message + ")")
                .orElse("it isn't empty, and isn't from Onsite");
    }

    private static String advice(Exception failure, String message) {
        if (isForbidden(failure)) {
            return "this user needs permission to connect to it and create tables";
        }
        if (hasState(failure, "28")) { // invalid_authorization_specification
            return "it doesn't let this user in from here, so check the user and pg_hba.conf";
        }
        if (message.matches("(?i).*(?:\\bSSL\\b|certificate|hostnameverifier).*")) {
            return "it has no encrypted connection that Onsite can trust, so check the host, sslmode and sslrootcert";
        }
        return hasState(failure, "08") ? "connecting failed, so check its address" : "PostgreSQL reported an error";
    }

    /// @param state an SQLSTATE, or its beginning
    private static boolean hasState(Throwable failure, String state) {
        return causes(failure)
                .anyMatch(each -> each instanceof SQLException cause
                        && String.valueOf(cause.getSQLState()).startsWith(state));
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, each -> each != null, Throwable::getCause);
    }
}
