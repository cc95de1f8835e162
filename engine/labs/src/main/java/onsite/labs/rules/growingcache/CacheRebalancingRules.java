package onsite.labs.rules.growingcache;

import static onsite.labs.rules.growingcache.CacheRebalancingStoryGenerator.BETWEEN_JOINS;
import static onsite.labs.rules.growingcache.CacheRebalancingStoryGenerator.GET;
import static onsite.labs.rules.growingcache.CacheRebalancingStoryGenerator.OPERATOR;
import static onsite.labs.rules.growingcache.CacheRebalancingStoryGenerator.PUT;
import static onsite.labs.rules.growingcache.CacheRebalancingStoryGenerator.toAdmin;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.labs.rules.growingcache.CacheAdmin.Inventory;
import onsite.labs.rules.toolkit.NetworkFaultBursts;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.LabRules;
import onsite.labs.world.LabSettings;
import onsite.labs.world.Measurement;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.SimulatedService;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// The sharded cache lab: clients put and get values, while a [CacheAdmin] adds servers. One rebalance must finish
/// before the next begins, so faults are bounded, and all come from [CacheRebalancingStoryGenerator].
public record CacheRebalancingRules(int stage) implements LabRules {
    static final int PATIENCE = 2_000;

    /// Milliseconds without requests or faults after the admin fills the cache.
    private static final int FILLING = 100;

    @Override
    public Story story(StoryRandom random, int size) {
        return new CacheRebalancingStoryGenerator(stage, random, size).story();
    }

    /// The checks tell puts apart by their values, so a get comes instead of a copy.
    @Override
    public List<ClientRequest> repeats(ClientRequest first) {
        return first.is(PUT) ? List.of(first.calling(GET, first.argument(0))) : List.of();
    }

    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        return new CacheRebalancingStoryGenerator(stage, random, SIZE_MIN).withPuts(story, at, count);
    }

    /// Keys never expire.
    @Override
    public int waitMillisMax(Story story) {
        return DAY_MILLIS;
    }

    @Override
    public LabSettings settings() {
        int stories = switch (stage) {
            case 1 -> 400;
            case 2 -> 100;
            default -> 200;
        };
        return LabSettings.of(stories, Set.of())
                .clientTimeoutMillis(PATIENCE)
                .recoveryMillis(stage == 1 ? PATIENCE : BETWEEN_JOINS)
                .build();
    }

    @Override
    public Map<String, SimulatedService> services() {
        return Map.of(CacheAdmin.NAME, new CacheAdmin());
    }

    /// The admin looks at the keys some time after each request.
    @Override
    public boolean waitsForRecovery(Story story) {
        return !story.last().isEmpty() || story.requests().stream().anyMatch(CacheRebalancingRules::isForAdmin);
    }

    private static boolean isForAdmin(ClientRequest request) {
        return request.server().equals(CacheAdmin.NAME);
    }

    @Override
    public boolean isFair(Story story) {
        List<ClientRequest> requests = story.requests();
        for (int i = 0; i < requests.size(); i++) {
            ClientRequest first = requests.get(i);
            // Otherwise, the admin's requests would have to wait for others, and come later.
            if (isForAdmin(first) != (first.client() == OPERATOR)) {
                return false;
            }
            for (int j = 0; j < requests.size() && isForAdmin(first); j++) {
                if (i != j && disturbs(requests.get(j), first)) {
                    return false;
                }
            }
            if (first.is(CacheAdmin.FILL) && story.faults().stream().anyMatch(it -> it.at() < first.at() + FILLING)) {
                return false;
            }
        }
        return NetworkFaultBursts.areWithinLimits(story.faults());
    }

    private boolean disturbs(ClientRequest other, ClientRequest toAdmin) {
        int later = other.at() - toAdmin.at();
        if (toAdmin.is(CacheAdmin.FILL)) {
            return later < FILLING;
        }
        if (isForAdmin(other)) {
            return other.is(CacheAdmin.ADD_SERVER) && Math.abs(later) < BETWEEN_JOINS;
        }
        return stage == 2 && -PATIENCE < later && later < CacheAdmin.MOVE;
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        CachePlacementChecker placement = CachePlacementChecker.of(run);
        List<CompletedRequest> answers = run.answers(it -> !isForAdmin(it.request()));
        var responses = new CacheResponseChecker(answers, placement.admin().loaded());
        return RuleViolation.earliest(Stream.of(responses.wrong(), placement.wrong()))
                .or(() -> responses.outOfOrder(run));
    }

    @Override
    public List<Measurement> measurements() {
        int servers = CacheAdmin.FIRST_SERVERS + (stage == 1 ? 0 : 1);
        var growth = new ArrayList<>(List.of(toAdmin(10, CacheAdmin.FILL, "user", CachePlacementChecker.MANY_KEYS)));
        if (stage > 1) {
            growth.add(toAdmin(500, CacheAdmin.ADD_SERVER));
        }
        var traffic = new ArrayList<ClientRequest>();
        for (int i = 0; i < 100; i++) {
            String server = "n" + (1 + i % servers);
            traffic.add(
                    i % 2 == 0
                            ? ClientRequest.of(400 + 5 * i, OPERATOR + 1 + i, server, PUT, "user" + i, "v" + (1 + i))
                            : ClientRequest.of(400 + 5 * i, OPERATOR + 1 + i, server, GET, "user" + i));
        }
        var grows = new Story(servers, 1, growth, List.of(), List.of());
        var all = new ArrayList<Measurement>();
        all.add(Measurement.messagesPerRequest(grows.with(traffic, List.of())));
        all.add(new Measurement("Keys on the fullest server", "of 1,000", grows, CacheRebalancingRules::fullest));
        if (stage > 1) {
            all.add(new Measurement("Keys that move when n4 joins", "of 1,000", grows, CacheRebalancingRules::moved));
        }
        if (stage > 2) {
            Story busy =
                    grows.with(Stream.concat(growth.stream(), traffic.stream()).toList(), List.of());
            all.add(new Measurement("Slowest response while n4 joins", "ms", busy, CacheRebalancingRules::slowest));
        }
        return all;
    }

    private static double fullest(SimulatedRun run) {
        CachePlacementChecker placement = CachePlacementChecker.of(run);
        Inventory last = placement.admin().inventories().getLast();
        return last.members().stream()
                .mapToLong(it -> placement.share(last, it))
                .max()
                .orElse(0);
    }

    private static double moved(SimulatedRun run) {
        CachePlacementChecker placement = CachePlacementChecker.of(run);
        List<Inventory> inventories = placement.admin().inventories();
        return placement.moved(inventories.getFirst(), inventories.getLast());
    }

    private static double slowest(SimulatedRun run) {
        return run.answers().stream().mapToInt(CompletedRequest::millis).max().orElse(0);
    }
}
