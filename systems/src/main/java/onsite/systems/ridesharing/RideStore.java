package onsite.systems.ridesharing;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.systems.blocks.database.Database;
import onsite.systems.blocks.database.Sql;
import onsite.systems.blocks.spatial.Geohash;
import onsite.systems.blocks.spatial.Position;
import org.jdbi.v3.core.mapper.reflect.ConstructorMapper;

/// Drivers and rides in the database, which all servers share.
final class RideStore {
    /// The drivers in an area.
    record Supply(int drivers, int busy) {}

    private static final Sql.Row<Driver> DRIVER =
            row -> new Driver(row.getString(1), row.getDouble(2), row.getDouble(3));
    private static final Sql.Row<Supply> SUPPLY = row -> new Supply(row.getInt(1), row.getInt(2));

    private final Database database;
    private volatile int level = Geohash.SMALL;
    private volatile boolean careful = true;

    RideStore(Database database) {
        this.database = database;
        database.jdbi().registerRowMapper(ConstructorMapper.factory(Ride.class));
        database.write(db -> db.createScript("""
                                CREATE TABLE IF NOT EXISTS drivers (id TEXT PRIMARY KEY,
                                    lat DOUBLE PRECISION, lon DOUBLE PRECISION, geohash BIGINT, ride TEXT);
                                CREATE INDEX IF NOT EXISTS drivers_by_place ON drivers (geohash);
                                CREATE INDEX IF NOT EXISTS drivers_by_ride ON drivers (ride)
                                    WHERE ride IS NOT NULL;
                                CREATE TABLE IF NOT EXISTS rides (id TEXT PRIMARY KEY, rider TEXT, driver TEXT,
                                    eta_seconds BIGINT, price DECIMAL(10, 2), completed BOOLEAN);
                                """).execute());
    }

    /// Stores where drivers are now. One transaction, however many they are.
    void move(List<Driver> drivers) {
        var move = new Sql("""
                        INSERT INTO drivers VALUES (?, ?, ?, ?, NULL) ON CONFLICT (id) DO UPDATE
                        SET lat = excluded.lat, lon = excluded.lon, geohash = excluded.geohash\
                        """);
        // Lock rows in the same order on all servers, to prevent deadlocks.
        var rows = drivers.stream()
                .sorted(Comparator.comparing(Driver::id))
                .map(driver -> List.<Object>of(driver.id(), driver.lat(), driver.lon(), Geohash.of(driver.position())))
                .toList();
        database.write(db -> move.executeAll(db, rows));
    }

    /// The nearest drivers without a ride.
    List<Driver> nearest(Position center, int limit) {
        return Geohash.nearest(
                center, limit, level, Driver::position, cells -> select("id, lat, lon", cells, "ride IS NULL", DRIVER));
    }

    Supply supply(List<Geohash.Range> cells) {
        return select("count(*) AS drivers, count(ride) AS busy", cells, "TRUE", SUPPLY)
                .getFirst();
    }

    // One statement for all cells. With nine, a driver could cross a border in between and be
    // found twice, or never.
    private <T> List<T> select(String columns, List<Geohash.Range> cells, String condition, Sql.Row<T> row) {
        String inCells = cells.stream()
                .map(each -> "geohash BETWEEN " + each.first() + " AND " + each.last())
                .collect(Collectors.joining(" OR "));
        var query = new Sql("SELECT " + columns + " FROM drivers WHERE (" + inCells + ") AND " + condition);
        return database.read(db -> query.list(db, row));
    }

    /// Returns false, and stores nothing, if the driver has got another ride in the meantime.
    ///
    /// The search may be out of date by now, and that's fine: the update looks again. When two
    /// servers want the same driver, the database lets one of them go first.
    boolean assign(Ride ride) {
        String condition = careful ? " AND ride IS NULL" : "";
        return database.write(db -> {
            boolean free =
                    1 == db.execute("UPDATE drivers SET ride = ? WHERE id = ?" + condition, ride.id(), ride.driver());
            if (free) {
                db.execute(
                        "INSERT INTO rides VALUES (?, ?, ?, ?, ?, FALSE)",
                        ride.id(),
                        ride.rider(),
                        ride.driver(),
                        ride.etaSeconds(),
                        ride.price());
            }
            return free;
        });
    }

    /// Frees the driver, unless they are on another ride by now: riders tap twice. Returns false if
    /// there is no such ride.
    boolean complete(String ride) {
        return database.write(db -> {
            db.execute("UPDATE drivers SET ride = NULL WHERE ride = ?", ride);
            return 1 == db.execute("UPDATE rides SET completed = TRUE WHERE id = ?", ride);
        });
    }

    Optional<Ride> find(String ride) {
        return database.read(db -> db.select("SELECT * FROM rides WHERE id = ?", ride)
                .mapTo(Ride.class)
                .findOne());
    }

    /// Where searches begin: see [Geohash#nearest].
    void searchFrom(int newLevel) {
        level = Math.clamp(newLevel, Geohash.WORLD, Geohash.SMALL);
    }

    /// Whether [#assign] checks that the driver is still free.
    void careful(boolean on) {
        careful = on;
    }
}
