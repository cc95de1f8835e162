package onsite.systems.urlshortener;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SortedMap;
import onsite.systems.blocks.database.Database;
import org.jdbi.v3.core.mapper.reflect.ConstructorMapper;

/// The links in the database, which all servers share.
final class LinkStore {
    private final Database database;

    LinkStore(Database database) {
        this.database = database;
        database.jdbi().registerRowMapper(ConstructorMapper.factory(Link.class));
        database.write(db -> db.createScript("""
                                CREATE TABLE IF NOT EXISTS secret (id INTEGER PRIMARY KEY, hex TEXT);
                                CREATE TABLE IF NOT EXISTS links (code TEXT PRIMARY KEY, id BIGINT UNIQUE,
                                    url TEXT, created_at TIMESTAMP, expires_at TIMESTAMP, clicks BIGINT);
                                """).execute());
    }

    Optional<Link> find(String code) {
        return database.read(db -> db.select("SELECT * FROM links WHERE code = ?", code)
                .mapTo(Link.class)
                .findOne());
    }

    /// Returns false, and stores nothing, if the code or the id is taken.
    boolean insert(Link link, Optional<Long> id) {
        return 1
                == database.write(db -> db.execute(
                        "INSERT INTO links VALUES (?, ?, ?, ?, ?, 0)" + " ON CONFLICT DO NOTHING",
                        link.code(),
                        id,
                        link.url(),
                        link.createdAt(),
                        link.expiresAt()));
    }

    long clicks(String code) {
        return database.read(db -> db.select("SELECT clicks FROM links WHERE code = ?", code)
                .mapTo(long.class)
                .one());
    }

    /// One transaction: it adds all the counts or none.
    void addClicks(SortedMap<String, Long> counts) {
        database.write(db -> {
            var batch = db.prepareBatch("UPDATE links SET clicks = clicks + ? WHERE code = ?");
            counts.forEach((code, count) -> batch.add(count, code));
            return batch.execute();
        });
    }

    long lastId() {
        return database.read(db -> db.select("SELECT coalesce(max(id), 0) FROM links")
                .mapTo(long.class)
                .one());
    }

    /// The key that all servers share. The first one to start chooses it.
    byte[] secret() {
        String ours = HexFormat.of().formatHex(SecureRandom.getSeed(32));
        database.write(db -> db.execute("INSERT INTO secret VALUES (1, ?) ON CONFLICT DO NOTHING", ours));
        String chosen = database.read(
                db -> db.select("SELECT hex FROM secret").mapTo(String.class).one());
        return HexFormat.of().parseHex(chosen);
    }
}
