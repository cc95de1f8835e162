package onsite.systems.newsfeed;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import onsite.systems.blocks.database.Database;
import onsite.systems.blocks.database.Sql;
import onsite.systems.blocks.resilience.Retry;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleCallback;

/// Stores follows, posts and timelines.
///
/// A post can reach a follower in two ways. **Push** (fan-out on write): we copy its id to each follower's timeline
/// right away. That's a row per follower for each post. **Pull** (fan-out on read): followers look for it themselves.
/// That's a lookup per followed person for each read.
///
/// Each follow says which of the two applies, so an author can switch from push to pull at any time.
final class FeedStore {
    private static final Sql.Row<Post> POST = row -> new Post(row.getLong(1), row.getString(2), row.getString(3));

    private final Database database;
    private final Retry retry;
    private final long celebrity;

    /// @param retry retries failed reads only, because a failed write may have happened
    /// @param celebrity the number of followers from which an author's posts are pulled
    FeedStore(Database database, Retry retry, long celebrity) {
        this.database = database;
        this.retry = retry;
        this.celebrity = celebrity;
        database.write(db -> db.createScript("""
                                CREATE TABLE IF NOT EXISTS authors (
                                    name TEXT PRIMARY KEY, followers BIGINT);
                                CREATE TABLE IF NOT EXISTS follows (follower TEXT, author TEXT,
                                    delivery TEXT, PRIMARY KEY (follower, author));
                                CREATE INDEX IF NOT EXISTS pushing ON follows (author, delivery);
                                CREATE INDEX IF NOT EXISTS pulling
                                    ON follows (follower, delivery, author);
                                CREATE TABLE IF NOT EXISTS posts (
                                    id BIGINT PRIMARY KEY, author TEXT, text TEXT);
                                CREATE INDEX IF NOT EXISTS by_author ON posts (author, id);
                                CREATE TABLE IF NOT EXISTS timelines (
                                    reader TEXT, post BIGINT, PRIMARY KEY (reader, post));
                                CREATE TABLE IF NOT EXISTS settings (
                                    id BIGINT PRIMARY KEY, celebrity BIGINT);
                                INSERT INTO settings VALUES (1, 0) ON CONFLICT DO NOTHING;
                                """).execute());
        database.write(this::rebuildAfterAChange);
    }

    /// Once this returns, every follower can see the post.
    void publish(Post post) {
        database.write(db -> {
            lock(db, post.author());
            new Sql("INSERT INTO posts VALUES (?, ?, ?)").execute(db, post.id(), post.author(), post.text());
            return new Sql("INSERT INTO timelines SELECT follower, ? FROM follows"
                            + " WHERE author = ? AND delivery = 'push'")
                    .execute(db, post.id(), post.author());
        });
    }

    void follow(String reader, String author) {
        database.write(db -> {
            lock(db, author);
            if (db.execute("INSERT INTO follows VALUES (?, ?, 'push') ON CONFLICT DO NOTHING", reader, author) == 0) {
                return 0;
            }
            if (countFollower(db, author, 1) >= celebrity) {
                // Copies that exist stay where they are. Readers ignore them.
                return db.execute(
                        "UPDATE follows SET delivery = 'pull'" + " WHERE author = ? AND delivery = 'push'", author);
            }
            return db.execute("INSERT INTO timelines SELECT ?, id FROM posts WHERE author = ?", reader, author);
        });
    }

    void unfollow(String reader, String author) {
        database.write(db -> {
            lock(db, author);
            if (db.execute("DELETE FROM follows WHERE follower = ? AND author = ?", reader, author) == 0) {
                return 0;
            }
            countFollower(db, author, -1);
            return db.execute(
                    "DELETE FROM timelines WHERE reader = ?" + " AND post IN (SELECT id FROM posts WHERE author = ?)",
                    reader,
                    author);
        });
    }

    /// Locks the author's row until we commit. Otherwise, a post and a new follower could miss each other.
    private static void lock(Handle db, String author) {
        countFollower(db, author, 0);
    }

    private static long countFollower(Handle db, String author, int change) {
        return new Sql("INSERT INTO authors VALUES (?, ?) ON CONFLICT (name) DO UPDATE"
                        + " SET followers = authors.followers + excluded.followers"
                        + " RETURNING followers")
                .list(db, row -> row.getLong(1), author, change)
                .getFirst();
    }

    /// The newest posts older than `before`, from everyone this reader follows now.
    List<Post> timeline(String reader, long before, int limit) {
        return Stream.concat(pushed(reader, before, limit).stream(), pulled(reader, before, limit).stream())
                .distinct()
                .sorted(Comparator.comparingLong(Post::id).reversed())
                .limit(limit)
                .toList();
    }

    private List<Post> pushed(String reader, long before, int limit) {
        var query = new Sql("SELECT posts.* FROM timelines JOIN posts ON id = post"
                + " WHERE reader = ? AND post < ?"
                + " ORDER BY post DESC LIMIT ?");
        return read(db -> query.list(db, POST, reader, before, limit));
    }

    /// Finds the newest posts of each followed author, and keeps the newest of all.
    private List<Post> pulled(String reader, long before, int limit) {
        var query = new Sql("""
                        SELECT posts.* FROM follows JOIN posts
                            ON posts.author = follows.author AND id IN (
                                SELECT id FROM posts AS latest
                                WHERE latest.author = follows.author AND id < ?
                                ORDER BY id DESC LIMIT ?)
                        WHERE follower = ? AND delivery = 'pull'
                        ORDER BY id DESC LIMIT ?
                        """);
        return read(db -> query.list(db, POST, before, limit, reader, limit));
    }

    private <T> T read(HandleCallback<T, RuntimeException> question) {
        return retry.call(() -> database.read(question));
    }

    /// Rebuilds the timelines after a start with a different `--fanout`. Only the first server does this.
    private int rebuildAfterAChange(Handle db) {
        if (db.execute("UPDATE settings SET celebrity = ? WHERE celebrity <> ?", celebrity, celebrity) == 0) {
            return 0;
        }
        db.execute("DELETE FROM timelines");
        db.execute(
                "UPDATE follows SET delivery = CASE WHEN"
                        + " (SELECT followers FROM authors WHERE name = author) >= ?"
                        + " THEN 'pull' ELSE 'push' END",
                celebrity);
        return db.execute("INSERT INTO timelines SELECT follower, id FROM follows"
                + " JOIN posts ON posts.author = follows.author WHERE delivery = 'push'");
    }
}
