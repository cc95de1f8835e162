package onsite.systems.chat;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import onsite.systems.blocks.database.Database;
import onsite.systems.blocks.database.Sql;
import onsite.systems.chat.Protocol.Message;
import onsite.systems.chat.Protocol.Send;
import org.jdbi.v3.core.generic.GenericType;
import org.jdbi.v3.core.mapper.reflect.ConstructorMapper;

/// The conversations in the database, which all servers share. A message is accepted only once it's stored here, so no
/// accepted message gets lost.
final class MessageStore {
    /// @param delivered the last message on one of their devices, or 0
    /// @param read the last message that they have read, or 0
    public record Member(String name, long delivered, long read) {}

    private static final Sql.Row<Message> MESSAGE = row -> new Message(
            row.getString("conversation"), row.getLong("seq"), row.getString("sender"), row.getString("text"));

    private static final Sql NEXT_SEQ = new Sql(
            "UPDATE conversations SET last_seq = last_seq + 1," + " changed_at = ? WHERE id = ? RETURNING last_seq");
    private static final Sql ADD = new Sql("INSERT INTO messages VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING");

    private final Database database;
    private final Clock clock;

    MessageStore(Database database, Clock clock) {
        this.database = database;
        this.clock = clock;
        database.jdbi().registerRowMapper(ConstructorMapper.factory(Member.class));
        database.write(db -> db.createScript("""
                                CREATE TABLE IF NOT EXISTS conversations (id TEXT PRIMARY KEY,
                                    last_seq BIGINT, changed_at BIGINT);
                                CREATE INDEX IF NOT EXISTS changed ON conversations (changed_at);
                                CREATE TABLE IF NOT EXISTS members (name TEXT, conversation TEXT,
                                    delivered BIGINT, read BIGINT, PRIMARY KEY (name, conversation));
                                CREATE INDEX IF NOT EXISTS member ON members (conversation);
                                CREATE TABLE IF NOT EXISTS messages (conversation TEXT, seq BIGINT,
                                    sender TEXT, client_id TEXT, text TEXT,
                                    PRIMARY KEY (conversation, seq),
                                    UNIQUE (conversation, sender, client_id));
                                """).execute());
    }

    void create(String conversation, List<String> members) {
        database.write(db -> {
            db.execute("INSERT INTO conversations VALUES (?, 0, 0)", conversation);
            var batch = db.prepareBatch("INSERT INTO members VALUES (?, ?, 0, 0)");
            members.forEach(name -> batch.add(name, conversation));
            return batch.execute();
        });
    }

    /// In alphabetical order; empty if there is no such conversation.
    List<Member> members(String conversation) {
        return database.read(db -> db.select(
                        "SELECT name, delivered, read FROM members WHERE conversation = ?" + " ORDER BY name",
                        conversation)
                .mapTo(Member.class)
                .list());
    }

    /// Gives the message the next number of its conversation. A repeated `clientId` returns the
    /// message that is already there.
    Message append(String from, Send send) {
        String conversation = send.conversation();
        return database.write(db -> {
            // This locks the conversation until we commit. So number 8 can't appear before 7, and
            // readers never see a gap that fills up later.
            long seq = NEXT_SEQ.list(db, row -> row.getLong(1), clock.millis(), conversation)
                    .getFirst();
            int added = ADD.execute(db, conversation, seq, from, send.clientId(), send.text());
            if (added == 1) {
                return new Message(conversation, seq, from, send.text());
            }
            // A retry: the client never got our acknowledgment of the first one.
            db.execute("UPDATE conversations SET last_seq = last_seq - 1 WHERE id = ?", conversation);
            return new Sql("SELECT * FROM messages" + " WHERE conversation = ? AND sender = ? AND client_id = ?")
                    .list(db, MESSAGE, conversation, from, send.clientId())
                    .getFirst();
        });
    }

    /// The first messages after number `after`, up to number `last`, in order.
    List<Message> messages(String conversation, long after, long last, int limit) {
        var query = new Sql(
                "SELECT * FROM messages WHERE conversation = ?" + " AND seq > ? AND seq <= ? ORDER BY seq LIMIT ?");
        return database.read(db -> query.list(db, MESSAGE, conversation, after, last, limit));
    }

    /// Each of a user's conversations, with the number of its last message.
    Map<String, Long> conversationsOf(String name) {
        return lastSeqs("JOIN members ON conversation = id WHERE name = ?", name);
    }

    /// Each conversation with a message since then, and the number of its last one.
    Map<String, Long> changedSince(Instant time) {
        return lastSeqs("WHERE changed_at >= ?", time.toEpochMilli());
    }

    private Map<String, Long> lastSeqs(String condition, Object value) {
        return database.read(db -> db.select("SELECT id, last_seq FROM conversations " + condition, value)
                .setMapKeyColumn("id")
                .setMapValueColumn("last_seq")
                .collectInto(new GenericType<Map<String, Long>>() {}));
    }

    /// Advances a delivery position. Returns false if it was already that far, or if there is no such message yet.
    boolean delivered(String conversation, String name, long seq) {
        return advance("delivered", conversation, name, seq);
    }

    /// Advances a read position. Returns false if it was already that far, or if there is no such message yet.
    boolean read(String conversation, String name, long seq) {
        return advance("read", conversation, name, seq);
    }

    private boolean advance(String column, String conversation, String name, long seq) {
        return 1
                == database.write(db -> db.createUpdate("UPDATE members SET <column> = :seq"
                                + " WHERE conversation = :conversation"
                                + " AND name = :name AND <column> < :seq AND :seq <="
                                + " (SELECT last_seq FROM conversations"
                                + " WHERE id = :conversation)")
                        .define("column", column)
                        .bind("seq", seq)
                        .bind("conversation", conversation)
                        .bind("name", name)
                        .execute());
    }
}
