package onsite.systems.ratelimiter;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import onsite.systems.blocks.database.Database;
import onsite.systems.blocks.database.Sql;
import onsite.systems.blocks.ratelimit.Decision;
import onsite.systems.blocks.ratelimit.Limiter;
import org.jdbi.v3.core.Handle;

/// Rate limit state in a SQLite file that all servers open. A transaction makes read-modify-write atomic, and the
/// counts survive `kill -9`: a client can't get a fresh start by crashing us.
///
/// Transactions are serialized, so they are the bottleneck, not the requests. While one is running, new requests queue
/// up, and the next transaction decides on all of them ("group commit"). The busier the server is, the less each
/// request costs.
final class DatabaseCounts implements SharedCounts {
    private record Request(String key, Limiter limiter, CompletableFuture<Decision> decision) {}

    private static final long CLEAN_UP_MILLIS = 10_000;

    private static final Sql WRITE = new Sql("INSERT OR REPLACE INTO counts VALUES (?, ?, ?)");

    private final Database database;
    private final Clock clock;
    private final BlockingQueue<Request> waiting = new LinkedBlockingQueue<>();
    private long cleanUpAt;

    DatabaseCounts(Database database, Clock clock) {
        this.database = database;
        this.clock = clock;
        database.write(db -> db.createScript("""
                                CREATE TABLE IF NOT EXISTS counts (client TEXT PRIMARY KEY, state TEXT,
                                    useless_at BIGINT) WITHOUT ROWID;
                                CREATE INDEX IF NOT EXISTS useless ON counts (useless_at);
                                """).execute());
        Thread.ofPlatform().daemon().name("decisions").start(this::run);
    }

    @Override
    public Decision decide(String key, Limiter limiter) throws Unreachable {
        var request = new Request(key, limiter, new CompletableFuture<>());
        waiting.add(request);
        try {
            return request.decision.join();
        } catch (CompletionException e) {
            throw new Unreachable(e);
        }
    }

    private void run() {
        while (true) {
            var batch = new ArrayList<Request>();
            try {
                batch.add(waiting.take());
                waiting.drainTo(batch);
                var decisions = database.write(db -> decide(db, batch));
                // Tell callers only now. If the transaction had failed, nothing would have counted.
                for (int i = 0; i < batch.size(); i++) {
                    batch.get(i).decision.complete(decisions.get(i));
                }
            } catch (InterruptedException | RuntimeException e) {
                batch.forEach(request -> request.decision.completeExceptionally(e));
            }
        }
    }

    /// One query reads all their counts, and one batch writes them.
    private List<Decision> decide(Handle db, List<Request> batch) {
        var states = new HashMap<String, List<Long>>();
        var read =
                new Sql("SELECT client, state FROM counts WHERE client IN (?" + ", ?".repeat(batch.size() - 1) + ")");
        read.list(
                        db,
                        row -> Map.entry(row.getString(1), read(row.getString(2))),
                        batch.stream().map(Request::key).toArray())
                .forEach(row -> states.put(row.getKey(), row.getValue()));
        // Read the clock only now. We may have waited for the write lock.
        long now = clock.millis();
        var decisions = new ArrayList<Decision>();
        var rows = new ArrayList<List<Object>>();
        for (Request request : batch) {
            Decision decision = request.limiter.decide(states.getOrDefault(request.key, List.of()), now);
            if (decision.allowed()) {
                states.put(request.key, decision.state()); // the same client may be next
                long uselessAt = now + request.limiter.limit().periodMillis();
                rows.add(List.of(request.key, write(decision.state()), uselessAt));
            }
            decisions.add(decision);
        }
        WRITE.executeAll(db, rows);
        if (now >= cleanUpAt) {
            new Sql("DELETE FROM counts WHERE useless_at < ?").execute(db, now);
            cleanUpAt = now + CLEAN_UP_MILLIS;
        }
        return decisions;
    }

    static String write(List<Long> state) {
        return state.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    static List<Long> read(String state) {
        return Arrays.stream(state.split(" ")).map(Long::valueOf).toList();
    }

    @Override
    public void slowDown(int millis) {
        database.slowDown(millis);
    }

    @Override
    public void close() {
        database.close();
    }
}
