package onsite.systems.distributedcache;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.Range;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SetArgs;
import io.lettuce.core.api.sync.RedisCommands;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import onsite.systems.run.RunningSystem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.params.SetParams;

/// Lettuce and Jedis run the usual caching patterns on three nodes. [OrdinaryClientsTest] does the
/// same with redis-py.
@Tag("slow")
class JavaClientsTest {
    private static final String UNLOCK =
            "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call('DEL', KEYS[1])";
    private static final String EXPECTED = """
            cache-aside: null OK Ada true 1
            write-behind: 2 ada
            counter: 1 2
            leaderboard: [Grace=200.0, Ada=100.5]
            sliding window: [true, true, false, true]
            lock: OK null 0 1 OK
            pipeline: 200 replies, the last 20
            transaction: [OK, 1, 1]
            watch: aborted\
            """;
    private static final List<Integer> SECONDS = List.of(100, 110, 120, 165);

    @TempDir
    private static Path folder;

    private static RunningSystem system;

    private final List<String> printed = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        system = Caches.start(folder);
    }

    @AfterAll
    static void stop() {
        system.close();
    }

    private void print(String pattern, Object... replies) {
        printed.add(pattern
                + ": "
                + String.join(" ", Arrays.stream(replies).map(String::valueOf).toList()));
    }

    @Test
    @SuppressWarnings("deprecation") // most programs still use SETEX
    void lettuce() throws Exception {
        try (var client = RedisClient.create();
                var first = client.connect(
                        RedisURI.create("127.0.0.1", system.serverPorts().getFirst()));
                var last = client.connect(
                        RedisURI.create("127.0.0.1", system.serverPorts().getLast()))) {
            RedisCommands<String, String> cache = first.sync();
            cache.flushall();
            print(
                    "cache-aside",
                    cache.get("user"),
                    cache.setex("user", 3600, "Ada"),
                    cache.get("user"),
                    cache.ttl("user") > 900,
                    cache.del("user"));
            print("write-behind", cache.rpush("pending", "ada", "grace"), cache.lpop("pending"));
            print("counter", cache.incr("views"), last.sync().incr("views"));
            cache.zadd("scores", 100.5, "Ada");
            cache.zadd("scores", 200, "Grace");
            print(
                    "leaderboard",
                    cache.zrevrangeWithScores("scores", 0, 9).stream()
                            .map(each -> each.getValue() + "=" + each.getScore())
                            .toList());
            print(
                    "sliding window",
                    SECONDS.stream()
                            .map(now -> {
                                cache.zremrangebyscore("window", Range.create(0, now - 60));
                                return cache.zcard("window") < 2
                                        && cache.zadd("window", now.doubleValue(), "r" + now) == 1
                                        && cache.expire("window", 600);
                            })
                            .toList());

            SetArgs once = SetArgs.Builder.nx().ex(600);
            String[] lock = {"lock"};
            print(
                    "lock",
                    cache.set("lock", "A", once),
                    cache.set("lock", "B", once),
                    cache.<Long>eval(UNLOCK, ScriptOutputType.INTEGER, lock, "B"),
                    last.sync().<Long>evalsha(cache.scriptLoad(UNLOCK), ScriptOutputType.INTEGER, lock, "A"),
                    cache.set("lock", "B", once));

            first.setAutoFlushCommands(false);
            List<RedisFuture<Long>> replies = IntStream.range(0, 200)
                    .mapToObj(i -> first.async().incr("n" + i % 10))
                    .toList();
            first.flushCommands();
            first.setAutoFlushCommands(true);
            print(
                    "pipeline",
                    replies.size() + " replies, the last",
                    replies.getLast().get());

            cache.multi();
            cache.set("a", "1");
            cache.incr("b");
            cache.sadd("c", "x");
            print("transaction", cache.exec().stream().toList());
            cache.watch("a");
            last.sync().incr("a");
            cache.multi();
            cache.incr("b");
            print("watch", cache.exec().wasDiscarded() ? "aborted" : "ran");
        }
        assertThat(String.join("\n", printed)).isEqualTo(EXPECTED);
    }

    private static Jedis jedis(int node, RedisProtocol protocol) {
        return new Jedis(
                new HostAndPort("127.0.0.1", system.serverPorts().get(node)),
                DefaultJedisClientConfig.builder()
                        .protocol(protocol)
                        .timeoutMillis(120_000)
                        .build());
    }

    @ParameterizedTest
    @EnumSource(names = {"RESP2", "RESP3"})
    @SuppressWarnings("deprecation") // most programs still use SETEX and ZREVRANGE
    void jedis(RedisProtocol protocol) {
        try (Jedis cache = jedis(0, protocol);
                Jedis last = jedis(2, protocol)) {
            cache.flushAll();
            print(
                    "cache-aside",
                    cache.get("user"),
                    cache.setex("user", 3600, "Ada"),
                    cache.get("user"),
                    cache.ttl("user") > 900,
                    cache.del("user"));
            print("write-behind", cache.rpush("pending", "ada", "grace"), cache.lpop("pending"));
            print("counter", cache.incr("views"), last.incr("views"));
            cache.zadd("scores", Map.of("Ada", 100.5, "Grace", 200.0));
            print(
                    "leaderboard",
                    cache.zrevrangeWithScores("scores", 0, 9).stream()
                            .map(each -> each.getElement() + "=" + each.getScore())
                            .toList());
            print(
                    "sliding window",
                    SECONDS.stream()
                            .map(now -> {
                                cache.zremrangeByScore("window", 0, now - 60);
                                return cache.zcard("window") < 2
                                        && cache.zadd("window", now, "r" + now) == 1
                                        && cache.expire("window", 600) == 1;
                            })
                            .toList());

            SetParams once = SetParams.setParams().nx().ex(600);
            print(
                    "lock",
                    cache.set("lock", "A", once),
                    cache.set("lock", "B", once),
                    cache.eval(UNLOCK, 1, "lock", "B"),
                    last.evalsha(cache.scriptLoad(UNLOCK), 1, "lock", "A"),
                    cache.set("lock", "B", once));

            try (var pipeline = cache.pipelined()) {
                IntStream.range(0, 200).forEach(i -> pipeline.incr("n" + i % 10));
                List<Object> replies = pipeline.syncAndReturnAll();
                print("pipeline", replies.size() + " replies, the last", replies.getLast());
            }
            try (var transaction = cache.multi()) {
                transaction.set("a", "1");
                transaction.incr("b");
                transaction.sadd("c", "x");
                print("transaction", transaction.exec());
            }
            cache.watch("a");
            last.incr("a");
            try (var transaction = cache.multi()) {
                transaction.incr("b");
                print("watch", transaction.exec() == null ? "aborted" : "ran");
            }
        }
        assertThat(String.join("\n", printed)).isEqualTo(EXPECTED);
    }
}
