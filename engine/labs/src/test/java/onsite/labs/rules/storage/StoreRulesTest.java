package onsite.labs.rules.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.HandlerCall;
import onsite.labs.world.JsonValues;
import onsite.labs.world.LabRules;
import onsite.labs.world.RandomFaultInjector;
import onsite.labs.world.Replay;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.ServerAction;
import onsite.labs.world.ServerAction.Kind;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Plays stories with servers that do what each test tells them to.
class StoreRulesTest {
    private static final LabRules LOG = new PowerFailureRules(5);
    private static final LabRules LSM = new LsmTreeRules(3);
    private static final ServerAction SYNC = new ServerAction(Kind.SYNC, "", "", "null");
    private static final ClientRequest RESTART = ask(100, ClientRequest.RESTART);

    private static ClientRequest ask(int at, String method, Object... arguments) {
        return ClientRequest.of(at, 1, "n1", method, arguments);
    }

    private static ServerAction reply(String client, @Nullable Object value) {
        return new ServerAction(Kind.REPLY, client, "", JsonValues.json(value));
    }

    private static ServerAction read(int bytes) {
        return new ServerAction(Kind.READ, "" + bytes, "", "null");
    }

    private static ServerAction append(String file, int bytes) {
        return new ServerAction(Kind.APPEND, file, "", JsonValues.json("x".repeat(bytes)));
    }

    private static Story story(List<Fault> faults, ClientRequest... requests) {
        return new Story(1, 1, List.of(requests), faults, List.of());
    }

    /// @param server gets the method and its first argument
    private static SimulatedRun play(SimulatedRun run, BiFunction<String, String, List<ServerAction>> server) {
        for (Optional<HandlerCall> call = run.next(); call.isPresent(); call = run.next()) {
            String first =
                    String.valueOf(JsonValues.list(call.get().arguments()).getFirst());
            run.did(server.apply(call.get().method(), first));
        }
        return run;
    }

    private static String verdict(LabRules rules, Story story, BiFunction<String, String, List<ServerAction>> server) {
        return play(SimulatedRun.of(rules, story), server)
                .mistake()
                .map(RuleViolation::sentence)
                .orElse("right");
    }

    /// Writes take a sync, and reads return these results, one after another.
    private static String returning(LabRules rules, Story story, @Nullable Object... results) {
        var left = new ArrayList<>(Arrays.asList(results));
        return verdict(rules, story, (method, client) -> switch (method) {
            case "put", "remove" -> List.of(SYNC, reply(client, null));
            case "get", "scan" -> List.of(reply(client, left.removeFirst()));
            default -> List.of();
        });
    }

    @Test
    void anInterruptedWriteMayCountOrNotButCantChangeItsMind() {
        Story story = story(
                List.of(Fault.crash(45, 47, "n1")),
                ask(10, "put", "k", "old"),
                ask(40, "put", "k", "new"),
                ask(60, "get", "k"),
                RESTART,
                ask(100, "get", "k"));

        assertThat(returning(LOG, story, "old", "old")).isEqualTo("right");
        assertThat(returning(LOG, story, "new", "new")).isEqualTo("right");
        assertThat(returning(LOG, story, "old", "new"))
                .isEqualTo("get(\"k\") returns \"old\", but after a restart, get(\"k\") returns \"new\".");
        assertThat(returning(LOG, story, "new", "old")).contains("but after a restart");
        assertThat(returning(LOG, story, null, null))
                .isEqualTo("n1 confirmed put(\"k\", \"old\"), but after a crash, get(\"k\") finds nothing.");
        assertThat(returning(LOG, story, "ne", "ne")).contains("only 2 of the 3 characters");
        assertThat(returning(LOG, story, 7, 7)).endsWith("returns 7 instead of a string.");
    }

    @Test
    void eitherOfTwoSimultaneousWritesMayWin() {
        Story story = story(
                List.of(),
                ask(10, "put", "k", "a"),
                ask(12, "remove", "k").by(2),
                ask(60, "get", "k"),
                ask(70, "get", "k"));

        assertThat(returning(LOG, story, "a", "a")).isEqualTo("right");
        assertThat(returning(LOG, story, null, null)).isEqualTo("right");
        assertThat(returning(LOG, story, null, "a")).isNotEqualTo("right");
    }

    @Test
    void aScanHasExactlyTheKeysOfItsRangeInOrder() {
        Story story = story(
                List.of(),
                ask(10, "put", "a", "1"),
                ask(30, "put", "b", "2"),
                ask(50, "put", "c", "3"),
                ask(70, "scan", "a", "c"));
        List<String> a = List.of("a", "1");
        List<String> b = List.of("b", "2");

        assertThat(returning(LSM, story, List.of(a, b))).isEqualTo("right");
        assertThat(returning(LSM, story, List.of(b))).endsWith("scan leaves out \"a\".");
        assertThat(returning(LSM, story, List.of(b, a))).endsWith("\"b\" before \"a\".");
        assertThat(returning(LSM, story, List.of(a, a, b))).endsWith("\"a\" twice.");
        assertThat(returning(LSM, story, List.of(a, b, List.of("c", "3")))).endsWith("isn't in that range.");
        assertThat(returning(LSM, story, a)).endsWith("instead of a pair [key, value].");
        assertThat(returning(LSM, story, Map.of())).endsWith("instead of a list.");
    }

    @Test
    void onlyAFullDiskExcusesARefusal() {
        BiFunction<String, String, List<ServerAction>> refusing = (method, client) -> method.equals(HandlerCall.START)
                ? List.of()
                : List.of(new ServerAction(Kind.REFUSE, client, "", "\"full\""));
        List<Fault> full = List.of(Fault.of(Fault.Kind.FULL_DISK, 1, 50, 0, "n1"));

        assertThat(verdict(LOG, story(full, ask(10, "remove", "k")), refusing)).isEqualTo("right");
        assertThat(verdict(LOG, story(full, ask(60, "remove", "k")), refusing)).endsWith("although its disk has room.");
        assertThat(verdict(LOG, story(full, ask(10, "get", "k")), refusing)).contains("refuses");
        assertThat(verdict(LOG, story(List.of(), RESTART, ask(100, "get", "k")), refusing))
                .contains("refuses");
    }

    /// After each start, a timer reads everything.
    private static String preloading(boolean getWaits) {
        return verdict(LSM, story(List.of(), RESTART, ask(100, "get", "k")), (method, client) -> switch (method) {
            case HandlerCall.START -> List.of(new ServerAction(Kind.AFTER, "1", "load", "[\"c1.1\"]"));
            case "load" -> List.of(read(50_000), reply(client, null));
            default -> getWaits ? List.of() : List.of(reply(client, null));
        });
    }

    @Test
    void noTimerCanLoadTheStoreBeforeTheFirstGetAfterARestart() {
        assertThat(preloading(true)).isEqualTo("get(\"k\") reads 50,000 bytes from the disk. The limit is 10,000.");
        assertThat(preloading(false)).isEqualTo("right");
    }

    /// Each `put` does this, and then replies.
    private static String putting(LabRules rules, Story story, ServerAction... actions) {
        return verdict(
                rules,
                story,
                (method, client) -> method.equals("put")
                        ? Stream.concat(Stream.of(actions), Stream.of(SYNC, reply(client, null)))
                                .toList()
                        : List.of());
    }

    @Test
    void eachTreeHasToWriteInItsOwnWay() {
        Story two = story(List.of(), ask(10, "put", "k", "v"), ask(30, "put", "k", "v"));
        Story crashed = two.with(two.requests(), List.of(Fault.crash(5, 7, "n1")));
        var page = new ServerAction(Kind.WRITE, "tree", "0", "\"leaf\"");
        var delete = new ServerAction(Kind.DELETE, "copy", "", "null");

        assertThat(putting(LSM, two, page)).endsWith("may only append.");
        assertThat(putting(new BTreeRules(3), two, page)).isEqualTo("right");
        assertThat(putting(new BTreeRules(3), crashed, append("copy", 32_001), delete))
                .endsWith("instead of changing it in place.");
        assertThat(putting(LSM, two, append("log", 12_000))).isEqualTo("right");
        assertThat(putting(LSM, two, append("log", 12_001))).contains("24,002 bytes for 2 changes");
        assertThat(putting(LSM, two, new ServerAction(Kind.APPEND, "log", "", "\"é\"")))
                .contains("only hold ASCII");
    }

    @Test
    void aStoreHasTwentyWritesAfterACrashToCleanUp() {
        var puts = new ArrayList<ClientRequest>();
        for (int i = 1; i <= 30; i++) {
            puts.add(ask(20 * i, "put", "k", "v"));
        }
        Story calm = new Story(1, 1, puts, List.of(), List.of());
        ServerAction record = append("log", 200);

        assertThat(putting(LOG, calm.with(puts, List.of(Fault.crash(215, 217, "n1"))), record))
                .startsWith("n1's files take 6,000 bytes");
        assertThat(putting(LOG, calm.with(puts, List.of(Fault.crash(235, 237, "n1"))), record))
                .isEqualTo("right");
    }

    /// Puts 50 keys into a file of 100,000 bytes, and removes so many that aren't neighbors.
    private static String afterRemoving(int count) {
        var requests = new ArrayList<ClientRequest>();
        for (int i = 0; i < 50; i++) {
            requests.add(ask(1, "put", "k" + (10 + i), "v"));
        }
        for (int i = 0; i < count; i++) {
            requests.add(ask(1, "remove", "k" + (11 + 2 * i)));
        }
        return verdict(
                new BTreeRules(2),
                new Story(1, 1, requests, List.of(), List.of()),
                (method, client) -> switch (method) {
                    case "put" -> List.of(append("tree", 2_000), reply(client, null));
                    case "remove" -> List.of(reply(client, null));
                    default -> List.of();
                });
    }

    @Test
    void scatteredRemovalsExcuseATreeThatDoesntMergePages() {
        assertThat(afterRemoving(20)).startsWith("n1's files take 100,000 bytes");
        assertThat(afterRemoving(21)).isEqualTo("right");
    }

    @Test
    @Tag("slow")
    void crashesHitEveryStepAndTheirStoriesGiveTheSameRunAgain() {
        BiFunction<String, String, List<ServerAction>> server = (method, client) -> method.equals(HandlerCall.START)
                ? List.of()
                : List.of(
                        append("new", 9),
                        new ServerAction(Kind.WRITE, "tree", "0", "\"leaf\""),
                        SYNC,
                        new ServerAction(Kind.RENAME, "new", "", "\"log\""),
                        reply(client, null));
        Story story = story(List.of(), ask(10, "put", "k", "a"), ask(50, "put", "k", "b"));
        LabRules tree = new BTreeRules(3);
        var before = new HashSet<Replay.Event.Kind>();
        var kinds = new HashSet<Fault.Kind>();
        for (int seed = 0; seed < 500; seed++) {
            var random = new StoryRandom(seed * 7_919L);
            var chaos = new RandomFaultInjector(tree, random, 4, Map.of());
            SimulatedRun first = play(SimulatedRun.of(tree, story, chaos), server);
            SimulatedRun again = play(SimulatedRun.shown(tree, first.recordedStory()), server);

            assertThat(again.diskUses()).isEqualTo(first.diskUses());
            assertThat(again.answers()).isEqualTo(first.answers());
            first.faults().forEach(it -> kinds.add(it.kind()));
            List<Replay.Event> events = Replay.of(again).events();
            for (int i = 1; i < events.size(); i++) {
                if (events.get(i).kind() == Replay.Event.Kind.CRASH) {
                    before.add(events.get(i - 1).kind());
                }
            }
        }
        assertThat(kinds).isEqualTo(tree.settings().faults());
        assertThat(before).extracting(Enum::name).contains("APPEND", "WRITE", "SYNC", "RENAME", "REPLY");
    }

    @Test
    @Tag("slow")
    void everyRandomStoryIsFair() {
        for (int stage = 1; stage <= 5; stage++) {
            int early = Math.min(stage, 3);
            for (LabRules rules :
                    List.of(new PowerFailureRules(stage), new LsmTreeRules(early), new BTreeRules(early))) {
                for (int seed = 0; seed < 36; seed++) {
                    assertThat(rules.isFair(rules.story(new StoryRandom(seed * 7_919L), 2 + seed % 12)))
                            .as("%s, seed %d", rules, seed)
                            .isTrue();
                }
            }
        }
    }

    @Test
    void rocksDbAndSqliteWereMeasuredWithTheLoadOfTheLabs() {
        Story load = AmplificationBenchmark.load();
        var checksum = new CRC32();
        Stream.concat(load.requests().stream(), load.last().stream())
                .filter(it -> !it.method().equals(ClientRequest.RESTART))
                .map(it -> it.method() + " " + it.arguments().toString().replaceAll("[\\[\\],]", ""))
                .forEach(line -> checksum.update((line + "\n").getBytes(StandardCharsets.UTF_8)));

        assertThat(checksum.getValue())
                .as("Change bench/amplification.py, too, and run it")
                .isEqualTo(AmplificationBenchmark.REAL.load());
        assertThat(LSM.benchmarks())
                .hasSize(2)
                .allSatisfy(real -> assertThat(LSM.measurements())
                        .allMatch(it -> real.measured().containsKey(it.label())));
    }
}
