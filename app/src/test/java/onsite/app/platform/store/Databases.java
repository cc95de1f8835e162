package onsite.app.platform.store;

import java.nio.file.Path;
import java.util.List;
import onsite.migrations.Exercises;
import onsite.migrations.Migrations;
import onsite.testing.TestPostgreSql;
import org.flywaydb.core.Flyway;
import org.postgresql.ds.PGSimpleDataSource;

/// The databases that Onsite supports. Tests that take one of them run on both.
public enum Databases {
    SQLITE {
        @Override
        public Store open(Path folder, String name) {
            return Store.open(folder.resolve(name + ".db"));
        }
    },
    POSTGRESQL {
        @Override
        public Store open(Path folder, String name) {
            return Store.open(newPostgreSql());
        }
    };

    /// The one that the system property `test.database` names, or both.
    static List<Databases> chosen() {
        String named = System.getProperty("test.database", "");
        return named.isEmpty() ? List.of(values()) : List.of(valueOf(named));
    }

    /// Creates an empty database.
    ///
    /// @return its JDBC URL
    public static String newPostgreSql() {
        return TestPostgreSql.newDatabase();
    }

    /// Creates a database with the tables of an older format.
    ///
    /// @return its JDBC URL
    public static String oldPostgreSql(int format) {
        String url = newPostgreSql();
        var source = new PGSimpleDataSource();
        source.setUrl(url);
        Flyway.configure()
                .configuration(new Migrations(Exercises.NONE).postgreSql(source).getConfiguration())
                .target(String.valueOf(format))
                .load()
                .migrate();
        return url;
    }

    /// Opens an empty database.
    public abstract Store open(Path folder, String name);
}
