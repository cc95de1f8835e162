package onsite.systems.distributedcache;

import static onsite.systems.distributedcache.Caches.words;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import onsite.systems.blocks.redis.Commands;
import onsite.systems.blocks.redis.Reply;
import onsite.systems.blocks.redis.RespConnection;
import onsite.systems.run.RunningSystem;
import onsite.systems.run.TestPorts;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends random commands to three of our nodes and to a real Redis, and compares the replies byte
/// for byte. For a longer run: `-Dseed=2 -Dbatches=5000`.
@Tag("slow")
class RealRedisTest {
    private static final long SEED = Long.getLong("seed", 1);
    private static final int BATCHES = Integer.getInteger("batches", 400);
    private static final int BATCH = 25;
    private static final List<String> KEYS = List.of("a", "b", "ab", "c", "{t}1", "{t}2", "k]", "e-");
    private static final Set<String> UNORDERED = Set.of("KEYS", "SMEMBERS", "SUNION", "SINTER", "SDIFF");

    /// What the lowercase words in `random-commands.txt` stand for. Keys live for days or not at
    /// all, so no reply depends on when it's sent.
    private static final Map<String, List<String>> CHOICES = Map.of(
            "k", KEYS,
            "v", words("x y '' 7 -3 007 +5 ' 1' 9223372036854775807 \"\\x00\\xff\\r\\n'\\\\\""),
            "n", words("0 1 2 3 5 -1 -2 -4 0 1 -1 100 -100 x 1.5 9223372036854775807"),
            "s", words("0 1 2 -1 2.5 0.1 3 1e21 1e-7 123456789012345678 inf -inf 0x10 nan x 1e999"),
            "b", words("0 1 (1 2 (2.5 3 -inf +inf (inf (-inf -1 x"),
            "l", words("- + [m1 (m1 [m3 (m4 [ m1"),
            "m", words("m1 m2 m3 m4 m5"),
            "t", words("1000000 0 -1 x 9223372036854775807"),
            "at", words("4000000000000 4100000000499 4200000000500 1 0 -5"),
            "side", words("LEFT RIGHT left UP"));

    @TempDir
    private static Path folder;

    private static @Nullable Process redis;
    private static int redisPort;

    private final Random random = new Random(SEED);

    @BeforeAll
    static void startRedis() throws IOException {
        redisPort = TestPorts.free();
        try {
            redis = new ProcessBuilder("redis-server", "--bind", "127.0.0.1", "--save", "", "--port", "" + redisPort)
                    .directory(folder.toFile())
                    .start();
        } catch (IOException e) {
            Assumptions.abort("Redis isn't installed.");
            return;
        }
        assertThat(redis.inputReader().lines().anyMatch(line -> line.contains("Ready to accept")))
                .isTrue();
        try (RespConnection wire = Caches.connect(redisPort)) {
            Assumptions.assumeTrue(
                    wire.ask(words("INFO server")).contains("redis_version:7.0."),
                    "Other versions of Redis format scores and errors differently than 7.0.");
        }
    }

    @AfterAll
    static void stopRedis() {
        if (redis != null) {
            redis.destroyForcibly().onExit().join();
        }
    }

    /// Two clients take turns, so one can change what the other watches. At the end, a node dies:
    /// its copies must have changed in the same way.
    @Tag("long")
    @Test
    void repliesAndCopiesEqualThoseOfRedis() throws Exception {
        List<String> templates =
                Files.readAllLines(Path.of("src/test/resources/onsite/systems/distributedcache/random-commands.txt"));
        var differences = new ArrayList<String>();
        try (RunningSystem system = Caches.start(folder);
                RespConnection ours = Caches.connect(system.serverPorts().get(0));
                RespConnection ours3 = Caches.connect(system.serverPorts().get(1));
                RespConnection theirs = Caches.connect(redisPort);
                RespConnection theirs3 = Caches.connect(redisPort)) {
            ours3.ask(words("HELLO 3"));
            theirs3.ask(words("HELLO 3"));
            for (int batch = 0; batch < BATCHES && differences.isEmpty(); batch++) {
                boolean resp3 = random.nextBoolean();
                compare(batch(templates), resp3 ? ours3 : ours, resp3 ? theirs3 : theirs, differences);
                compare(everything(), ours, theirs, differences);
            }
            // Each type once under many keys, so that the dead node surely owned some.
            for (int i = 0; i < 30; i++) {
                for (String command : List.of("ZADD z# 0.1 a inf b", "HSET h# a 1 b 2", "RPUSH l# 1 2", "SADD s# 1")) {
                    compare(List.of(words(command.replace("#", "" + i))), ours, theirs, differences);
                }
                compare(List.of(words("RENAME z%d y%d".formatted(i, i))), ours, theirs, differences);
            }
            system.kill(2);
            compare(everything(), ours, theirs, differences);
            for (int i = 0; i < 30; i++) {
                compare(dump(List.of("z" + i, "y" + i, "h" + i, "l" + i, "s" + i)), ours, theirs, differences);
            }
        }
        assertThat(differences).as("seed %d", SEED).isEmpty();
    }

    @Test
    void theManualListsEveryCommandOnTheRightSide() throws Exception {
        var ours = new TreeSet<>(Commands.names());
        ours.addAll(Session.OTHER_COMMANDS.keySet());
        var missing = new TreeSet<String>();
        try (RespConnection wire = Caches.connect(redisPort)) {
            Reply.values(wire.ask(words("COMMAND LIST"))).stream()
                    .filter(name -> !name.contains("|"))
                    .forEach(name -> missing.add(name.toUpperCase(Locale.ROOT)));
        }
        assertThat(missing).containsAll(ours);
        missing.removeAll(ours);
        assertThat(listed("Commands")).isEqualTo(ours);
        assertThat(listed("Commands that it refuses")).isEqualTo(missing);
    }

    private static Set<String> listed(String heading) throws IOException {
        String manual = Files.readString(Path.of("src/main/java/onsite/systems/distributedcache/redis.md"));
        String section = manual.split("\n## " + heading + "\n", 2)[1].split("\n## ", 2)[0];
        var names = new TreeSet<String>();
        section.lines()
                .filter(line -> line.startsWith("|"))
                .flatMap(line -> Pattern.compile("`([A-Z_-]+)`").matcher(line).results())
                .forEach(name -> names.add(name.group(1)));
        return names;
    }

    private List<List<String>> batch(List<String> templates) {
        var commands = new ArrayList<List<String>>();
        boolean multi = false;
        while (commands.size() < BATCH) {
            List<String> command = fill(pick(templates));
            String name = command.getFirst();
            if (multi && (UNORDERED.contains(name) || ClusterWideCommands.COMMANDS.containsKey(name))) {
                continue;
            }
            if (name.equals("DBSIZE")) { // Redis counts an expired key until someone looks at it
                KEYS.forEach(key -> commands.add(List.of("EXISTS", key)));
            }
            multi = name.equals("MULTI") || multi && !name.matches("EXEC|DISCARD");
            commands.add(command);
            if (multi && random.nextInt(4) == 0) {
                commands.add(List.of("EXEC"));
                multi = false;
            }
        }
        if (multi) {
            commands.add(List.of("EXEC"));
        }
        return commands;
    }

    private List<String> fill(String template) {
        var command = new ArrayList<String>();
        for (String word : words(template)) {
            if (word.equals("pattern")) {
                command.add(pattern());
            } else if (word.startsWith("?")) { // one of some options, or none
                if (random.nextBoolean()) {
                    command.addAll(
                            fill(pick(List.of(word.substring(1).split("\\|"))).replace('_', ' ')));
                }
            } else {
                command.add(CHOICES.containsKey(word) ? pick(CHOICES.get(word)) : word);
            }
        }
        return command;
    }

    private String pattern() {
        List<String> parts = words("* * ? a b [ab] [^a] [ ] ^ - \\ [c-a] k e {t}");
        return String.join(
                "",
                IntStream.rangeClosed(0, random.nextInt(4))
                        .mapToObj(_ -> pick(parts))
                        .toList());
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<List<String>> everything() {
        return dump(KEYS);
    }

    private static List<List<String>> dump(List<String> keys) {
        return keys.stream()
                .flatMap(key ->
                        List.of("GET #", "HGETALL #", "LRANGE # 0 -1", "SMEMBERS #", "ZRANGE # 0 -1 WITHSCORES")
                                .stream()
                                .map(command -> words(command.replace("#", key))))
                .toList();
    }

    private static void compare(
            List<List<String>> commands, RespConnection ours, RespConnection theirs, List<String> differences)
            throws IOException {
        for (RespConnection wire : List.of(ours, theirs)) {
            for (List<String> command : commands) {
                wire.write(command);
            }
            wire.flush();
        }
        for (int i = 0; i < commands.size(); i++) {
            List<String> command = commands.get(i);
            String expected = comparable(command, theirs.readReply());
            String actual = comparable(command, ours.readReply());
            if (!actual.equals(expected)) {
                var shown = command.getFirst().equals("EXEC") ? commands.subList(0, i + 1) : command;
                differences.add("Redis %s, ours %s: %s"
                        .formatted(expected, actual, shown)
                        .replace("\r\n", " "));
            }
        }
    }

    private static String comparable(List<String> command, String reply) {
        return UNORDERED.contains(command.getFirst()) && !reply.startsWith("-")
                ? reply.charAt(0)
                        + Reply.elements(reply).stream().sorted().toList().toString()
                : reply;
    }
}
