package onsite.systems.videostreaming;

import java.util.Optional;
import onsite.systems.blocks.database.Database;
import org.jdbi.v3.core.mapper.reflect.ConstructorMapper;

/// The videos' metadata in the database. Their bytes are in [VideoFolders].
final class VideoStore {
    private final Database database;

    VideoStore(Database database) {
        this.database = database;
        database.jdbi().registerRowMapper(ConstructorMapper.factory(Video.class));
        database.write(
                db -> db.execute("CREATE TABLE IF NOT EXISTS videos (id TEXT PRIMARY KEY, name TEXT, size BIGINT)"));
    }

    void insert(Video video) {
        database.write(db -> db.execute("INSERT INTO videos VALUES (?, ?, ?)", video.id(), video.name(), video.size()));
    }

    Optional<Video> find(String id) {
        return database.read(db -> db.select("SELECT * FROM videos WHERE id = ?", id)
                .mapTo(Video.class)
                .findOne());
    }
}
