package onsite.app.platform.store.database;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import javax.sql.DataSource;
import org.flywaydb.core.api.FlywayException;

/// Reads the version of a database's format.
public final class SchemaVersion {

    private SchemaVersion() {}

    /// Empty if the database is new or broken: Flyway creates the tables or reports the error.
    public static Optional<String> version(Connection connection) {
        try (Statement statement = connection.createStatement();
                ResultSet last = statement.executeQuery("select version from flyway_schema_history where success"
                        + " order by installed_rank desc limit 1")) {
            return last.next()
                    ? Optional.ofNullable(last.getString(1)).filter(text -> text.matches("\\d+"))
                    : Optional.empty();
        } catch (SQLException e) {
            return Optional.empty();
        }
    }

    /// @throws StoreUnusableException if it's newer than ours, because Flyway would let this program write
    ///   into tables that it doesn't know
    static Optional<String> knownVersion(DataSource source, Path database) {
        try (Connection connection = source.getConnection()) {
            Optional<String> version = version(connection);
            version.ifPresent(found -> NewerVersionCheck.refuse(database, found));
            return version;
        } catch (SQLException e) {
            throw new FlywayException("The database can't be opened.", e);
        }
    }
}
