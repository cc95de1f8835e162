package onsite.labs.rules.growingcache;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.labs.rules.toolkit.NetworkFaultBursts;
import onsite.labs.rules.toolkit.ScenarioSelector;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.SimulatedNetwork;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates one story (test scenario) for [CacheRebalancingRules]. Most have a few contended keys during a short
/// network fault. Some have a thousand keys, to check their distribution.
final class CacheRebalancingStoryGenerator {
    static final String PUT = "put";
    static final String GET = "get";
    static final int JOINS_MAX = 3;

    /// The minimum milliseconds between two joins.
    static final int BETWEEN_JOINS = 4_000;

    /// The client who talks to the admin, and to nobody else.
    static final int OPERATOR = 1;

    private static final List<String> PREFIXES = List.of("user", "cart", "photo");
    private static final int FEW_KEYS = 24;
    private static final int RUSH_MAX = 40;

    /// The most puts that [#RUSH_MAX] clients get through during one hiccup.
    private static final int FLOOD_MAX = 1_600;

    /// How many milliseconds before a burst's nominal start its faults, and possibly its requests, begin.
    private static final int LEAD = 50;

    /// Milliseconds after which a burst's requests are over, and clients read the result.
    private static final int BURST = 1_800;

    private enum Scenario {
        CONTENDED_KEYS,
        MANY_KEYS
    }

    private final int stage;
    private final StoryRandom random;
    private final boolean large;
    private final int joins;
    private final String prefix;
    private final List<String> servers;
    private final List<String> busyKeys;
    private final WorkloadAndFaultBuilder story = new WorkloadAndFaultBuilder();
    private int values;

    CacheRebalancingStoryGenerator(int stage, StoryRandom random, int size) {
        this.stage = stage;
        this.random = random;
        this.large = ScenarioSelector.forSize(size, Scenario.values()) == Scenario.MANY_KEYS;
        this.prefix = random.pick(PREFIXES);
        if (stage == 1) {
            this.joins = 0;
        } else if (large) {
            this.joins = JOINS_MAX;
        } else {
            int most = 1 + random.nextInt(JOINS_MAX); // drawing twice favors few joins
            this.joins = 1 + random.nextInt(most);
        }
        // A spare server never joins.
        int spare = stage > 1 && joins < JOINS_MAX && random.oneIn(6) ? 1 : 0;
        this.servers = Story.names(CacheAdmin.FIRST_SERVERS + joins + spare);
        // Only the program knows which keys move, so it takes several to hit one that does.
        int busy;
        if (large) {
            busy = 4 * stage;
        } else if (stage == 3) {
            busy = 3 + size;
        } else {
            busy = 1 + size / 3;
        }
        this.busyKeys = random.ints(0, large ? CachePlacementChecker.MANY_KEYS : FEW_KEYS + 8)
                .distinct()
                .limit(busy)
                .mapToObj(i -> prefix + i)
                .toList();
    }

    static ClientRequest toAdmin(int at, String method, Object... arguments) {
        return ClientRequest.of(at, OPERATOR, CacheAdmin.NAME, method, arguments);
    }

    Story story() {
        if (large || random.nextInt(4) > 0) {
            story.add(toAdmin(10, CacheAdmin.FILL, prefix, large ? CachePlacementChecker.MANY_KEYS : FEW_KEYS));
        }
        int at = 300 + random.nextInt(100);
        if (stage < 3 || random.oneIn(4)) {
            troubledBurst(at);
            at += BURST + CacheRebalancingRules.PATIENCE + 500;
        }
        for (int i = 1; i <= joins; i++) {
            story.add(toAdmin(at, CacheAdmin.ADD_SERVER));
            at = join(at, servers.get(CacheAdmin.FIRST_SERVERS + i - 1), i == joins);
        }
        story.sortRequests();
        story.replaceRequests(this::withValue);
        return story.build(servers.size(), random.storySeed(), List.of(toAdmin(0, CacheAdmin.COUNT_KEYS)));
    }

    /// Inserts `count` puts, and reads some of their keys in the end.
    Optional<Story> withPuts(Story base, int at, int count) {
        // They overwrite the loaded keys, so that hardly more than a thousand have to move.
        String name = base.requests().stream()
                .filter(it -> it.is(CacheAdmin.FILL))
                .map(it -> it.argument(0))
                .findFirst()
                .orElse(prefix);
        String server = random.server(base.servers());
        int total = count * base.servers();
        // A flood may take any time, which a maintenance window doesn't allow.
        if (stage != 2 && total <= FLOOD_MAX && random.nextBoolean()) {
            flood(at + NetworkFaultBursts.QUIET, total, name, server, Story.names(base.servers()));
        } else if (stage == 1 || count <= CachePlacementChecker.MANY_KEYS + FEW_KEYS) {
            int keys = random.oneIn(3) ? 1 : count;
            IntStream.range(0, count).forEach(i -> story.request(at + 15 * i, server, PUT, name + i % keys));
        } else {
            return Optional.empty();
        }
        int clients =
                base.requests().stream().mapToInt(ClientRequest::client).max().orElse(0) + OPERATOR;
        story.replaceRequests(it -> it.by(clients + it.client()).with(it.argument(0), "w" + ++values));
        List<ClientRequest> puts = story.requests();
        int quiet = story.faults().isEmpty() ? 0 : NetworkFaultBursts.QUIET + NetworkFaultBursts.LENGTH;
        Story longer = base.withBurst(at, puts.getLast().at() + quiet - at, puts);
        story.addAll(longer.faults());
        var last = new ArrayList<>(List.of(toAdmin(0, CacheAdmin.COUNT_KEYS)));
        Stream.concat(puts.stream().limit(FEW_KEYS), Stream.of(puts.getLast()))
                .forEach(it -> last.add(it.calling(GET, it.argument(0)).at(LEAD)));
        return Optional.of(new Story(base.servers(), base.seed(), longer.requests(), story.faults(), last));
    }

    /// A few puts come again at the end of a hiccup, after newer values and `count` puts of other keys. Each client
    /// waits for its reply, so a slow program isn't overloaded.
    private void flood(int at, int count, String name, String server, List<String> all) {
        for (List<String> link : NetworkFaultBursts.links(server, all, true)) {
            story.add(new Fault(Fault.Kind.TWICE, at, at + 5, link, NetworkFaultBursts.LENGTH - 10, 0));
        }
        int few = FEW_KEYS / 2;
        for (int i = 0; i < FEW_KEYS + count; i++) {
            int key = i < FEW_KEYS ? i % few : few + i % RUSH_MAX;
            story.request(i < few ? at : at + 10, 1 + key, server, PUT, name + key);
        }
    }

    /// @return when the next server may join
    private int join(int at, String server, boolean isLast) {
        if (stage == 3 && random.oneIn(6)) {
            repeatPutsAcrossJoin(at);
            return at + BETWEEN_JOINS;
        }
        if (stage == 3 && random.oneIn(12)) {
            readBehindTheMove(at, server);
            return at + Math.max(BETWEEN_JOINS, NetworkFaultBursts.LENGTH + NetworkFaultBursts.QUIET + 2 * LEAD);
        }
        int hiccup = troubleJoin(at, server);
        int quiet = hiccup + NetworkFaultBursts.LENGTH + NetworkFaultBursts.QUIET + 2 * LEAD;
        if (!isLast && random.nextBoolean()) {
            return Math.max(at + BETWEEN_JOINS, quiet);
        }
        if (stage == 2) {
            int open = Math.max(at + CacheAdmin.MOVE + LEAD, quiet);
            troubledBurst(open);
            return open + BURST + CacheRebalancingRules.PATIENCE + 1_000;
        }
        int start = random.nextBoolean() ? at : Math.max(at, hiccup);
        if (random.oneIn(6)) {
            rush(start, anyServer());
        } else {
            burst(start, this::anyServer);
        }
        return Math.max(at + BETWEEN_JOINS, quiet);
    }

    /// Disturbs a join: servers learn of it at different times, and the new one is hard to reach.
    ///
    /// @return when the faults begin
    private int troubleJoin(int at, String server) {
        return switch (large && random.nextBoolean() ? 8 : random.nextInt(9)) {
            case 0, 1 -> troubleLater(at, server);
            case 2 -> hearLast(at, server);
            case 8 -> interruptMove(at, server);
            default -> troubleAtOnce(at, server);
        };
    }

    /// The move stalls after its first few messages, and then the responses to those come late or again.
    private int interruptMove(int at, String server) {
        int stall = random.moment(at + 10, random.nextBoolean() ? 20 : 100);
        boolean outgoing = random.oneIn(4);
        Fault.Kind kind = random.oneIn(4) ? Fault.Kind.LATE : Fault.Kind.TWICE;
        int delay = NetworkFaultBursts.delay(random, at, stall + 10);
        for (List<String> link : NetworkFaultBursts.links(server, servers, outgoing)) {
            story.add(new Fault(Fault.Kind.LOST, stall, at + NetworkFaultBursts.LENGTH, link, 0, 0));
            story.add(new Fault(kind, at, stall + 10, link.reversed(), delay, 0));
        }
        return at;
    }

    private int troubleAtOnce(int at, String server) {
        int start = at - 20 - random.nextInt(40);
        for (String each : servers) {
            if (random.oneIn(3)) {
                int delay = NetworkFaultBursts.delay(random, start, at + 20);
                story.delay(at - 10, at + 20, delay, CacheAdmin.NAME, each);
            }
        }
        switch (random.nextInt(6)) {
            case 0 -> {}
            case 1 -> story.addAll(NetworkFaultBursts.around(random, start, servers, server));
            default -> story.addAll(NetworkFaultBursts.onLinks(random, start, servers, server));
        }
        return start;
    }

    /// Adds faults well after the join, to catch programs that wait until all servers know, and then trust the
    /// network.
    private int troubleLater(int at, String server) {
        int start = at + random.nextInt(random.nextBoolean() ? 1_000 : CacheAdmin.MOVE - NetworkFaultBursts.LENGTH);
        if (random.oneIn(3)) {
            story.addAll(NetworkFaultBursts.onLinks(random, start, servers, server));
        } else {
            for (List<String> link : NetworkFaultBursts.links(server, servers, random.oneIn(3))) {
                story.add(new Fault(Fault.Kind.LOST, start, start + NetworkFaultBursts.LENGTH, link, 0, 0));
            }
        }
        return start;
    }

    /// Delays the join notification as long as allowed, for one server or for all others.
    private int hearLast(int at, String server) {
        String one = random.nextBoolean() ? server : anyServer();
        boolean alone = random.nextBoolean();
        int delay = NetworkFaultBursts.LENGTH - 2 * SimulatedNetwork.MILLISECONDS;
        for (String each : servers) {
            if (each.equals(one) == alone) {
                story.delay(at, at + SimulatedNetwork.MILLISECONDS, delay, CacheAdmin.NAME, each);
            }
        }
        return at;
    }

    /// The new server takes puts while nobody hears from it, and a server that doesn't know it yet reads those keys.
    private void readBehindTheMove(int at, String server) {
        String slow = random.server(CacheAdmin.FIRST_SERVERS);
        int delay = NetworkFaultBursts.LENGTH - 2 * SimulatedNetwork.MILLISECONDS;
        story.delay(at, at + SimulatedNetwork.MILLISECONDS, delay, CacheAdmin.NAME, slow);
        for (List<String> link : NetworkFaultBursts.links(server, servers, true)) {
            story.add(new Fault(Fault.Kind.LOST, at, at + NetworkFaultBursts.LENGTH, link, 0, 0));
        }
        int client = OPERATOR;
        for (String key : busyKeys) {
            story.request(at + 100, ++client, server, PUT, key);
            story.request(at + 200, client, slow, GET, key);
        }
    }

    /// One server's puts reach the old owners, and come again when the keys have moved and have
    /// newer values.
    private void repeatPutsAcrossJoin(int at) {
        String slow = anyServer();
        List<String> others = servers.stream().filter(it -> !it.equals(slow)).toList();
        int delay = 200 + random.nextInt(220);
        boolean retries = random.nextBoolean();
        for (String other : others) {
            story.add(
                    retries
                            ? Fault.of(Fault.Kind.LOST, at - 50, at, 0, other, slow)
                            : Fault.of(Fault.Kind.TWICE, at - 50, at, delay, slow, other));
        }
        story.delay(at - 10, at + 20, delay, CacheAdmin.NAME, slow);
        int client = OPERATOR;
        for (String key : busyKeys) {
            story.request(at - 40, ++client, slow, PUT, key);
            String other = random.pick(others);
            story.request(at - 20, ++client, other, GET, key);
            story.request(at - 5 + random.nextInt(100), client, other, PUT, key);
            story.request(at + BURST, client, anyServer(), GET, key);
        }
    }

    private void troubledBurst(int at) {
        String focus = anyServer();
        if (random.oneIn(3)) {
            story.addAll(NetworkFaultBursts.around(random, at - LEAD, servers, focus));
            rush(at, focus);
        } else {
            story.addAll(NetworkFaultBursts.onLinks(random, at - LEAD, servers, focus));
            burst(at, this::anyServer);
        }
    }

    /// Sends most requests through one server, so that they get reordered on its links. Puts of other keys evict
    /// them from a short deduplication history.
    private void rush(int start, String server) {
        burst(start, () -> random.nextInt(4) > 0 ? server : anyServer());
        int client = OPERATOR + 2 * busyKeys.size();
        for (int i = random.logUniform(3, RUSH_MAX); i > 0; i--) {
            String key = prefix + ":" + i;
            story.request(start - LEAD + random.nextInt(250), ++client, server, PUT, key);
            story.request(start + BURST, client, anyServer(), GET, key);
        }
    }

    /// Two clients for each key. Sometimes both put it in the same millisecond.
    private void burst(int start, Supplier<String> server) {
        int client = OPERATOR;
        for (String key : busyKeys) {
            boolean tie = random.oneIn(5);
            int first = start - LEAD + random.nextInt(80);
            for (int begin : List.of(first, tie ? first : start - LEAD + random.nextInt(500))) {
                client++;
                int at = begin;
                for (int left = 2 + random.nextInt(3); left > 0; left--) {
                    boolean puts = tie ? at == begin : random.nextBoolean();
                    story.request(at, client, server.get(), puts ? PUT : GET, key);
                    at += random.pause();
                }
            }
            story.request(start + BURST, client, anyServer(), GET, key);
        }
    }

    /// Gives each put a unique value. Later ones have higher numbers, which is easier to read.
    private ClientRequest withValue(ClientRequest request) {
        return request.is(PUT) ? request.with(request.argument(0), "v" + ++values) : request;
    }

    private String anyServer() {
        return random.server(servers.size());
    }
}
