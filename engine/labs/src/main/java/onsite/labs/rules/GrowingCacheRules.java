package onsite.labs.rules;

import static onsite.labs.rules.GrowingCacheStories.BETWEEN_JOINS;
import static onsite.labs.rules.GrowingCacheStories.GET;
import static onsite.labs.rules.GrowingCacheStories.OPERATOR;
import static onsite.labs.rules.GrowingCacheStories.PUT;
import static onsite.labs.rules.GrowingCacheStories.toAdmin;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import onsite.labs.rules.CacheAdmin.Inventory;
import onsite.labs.world.Answer;
import onsite.labs.world.Fault;
import onsite.labs.world.Measurement;
import onsite.labs.world.Mistake;
import onsite.labs.world.Request;
import onsite.labs.world.Rules;
import onsite.labs.world.Run;
import onsite.labs.world.Service;
import onsite.labs.world.Story;

/// The sharded cache lab: clients put and get values, while a [CacheAdmin] adds servers. One rebalance must finish
/// before the next begins, so faults are bounded, and all come from [GrowingCacheStories].
record GrowingCacheRules(int stage) implements Rules {
    static final int PATIENCE = 2_000;

    /// Milliseconds without requests or faults after the admin fills the cache.
    private static final int FILLING = 100;

    @Override
    public Story story(Random random, int size) {
        return new GrowingCacheStories(stage, random, size).story();
    }

    @Override
    public Set<Fault.Kind> faults() {
        return Set.of();
    }

    @Override
    public Map<String, Service> services() {
        return Map.of(CacheAdmin.NAME, new CacheAdmin());
    }

    @Override
    public int stories() {
        return stage == 1 ? 400 : stage == 2 ? 100 : 200;
    }

    @Override
    public int patience() {
        return PATIENCE;
    }

    @Override
    public int recovery() {
        return stage == 1 ? PATIENCE : BETWEEN_JOINS;
    }

    /// The admin looks at the keys some time after each request.
    @Override
    public boolean waitsForRecovery(Story story) {
        return !story.last().isEmpty() || story.requests().stream().anyMatch(GrowingCacheRules::isForAdmin);
    }

    @Override
    public boolean clientsTryOthers() {
        return false;
    }

    @Override
    public boolean maySpreadRequests() {
        return false;
    }

    private static boolean isForAdmin(Request request) {
        return request.server().equals(CacheAdmin.NAME);
    }

    @Override
    public boolean isFair(Story story) {
        List<Request> requests = story.requests();
        for (int i = 0; i < requests.size(); i++) {
            Request first = requests.get(i);
            // Otherwise, the admin's requests would have to wait for others, and come later.
            if (isForAdmin(first) != (first.client() == OPERATOR)) {
                return false;
            }
            for (int j = 0; j < requests.size() && isForAdmin(first); j++) {
                if (i != j && disturbs(requests.get(j), first)) {
                    return false;
                }
            }
            if (first.method().equals(CacheAdmin.FILL)
                    && story.faults().stream().anyMatch(it -> it.at() < first.at() + FILLING)) {
                return false;
            }
        }
        return Hiccups.explain(story.faults());
    }

    private boolean disturbs(Request other, Request toAdmin) {
        int later = other.at() - toAdmin.at();
        if (toAdmin.method().equals(CacheAdmin.FILL)) {
            return later < FILLING;
        }
        if (isForAdmin(other)) {
            return other.method().equals(CacheAdmin.ADD_SERVER) && Math.abs(later) < BETWEEN_JOINS;
        }
        return stage == 2 && -PATIENCE < later && later < CacheAdmin.MOVE;
    }

    @Override
    public Optional<Mistake> wrong(Run run) {
        CachePlacement placement = CachePlacement.of(run);
        List<Answer> answers =
                run.answers().stream().filter(it -> !isForAdmin(it.request())).toList();
        var responses = new CacheResponses(answers, placement.admin().loaded());
        return Stream.concat(responses.wrong().stream(), placement.wrong().stream())
                .min(Comparator.comparingInt(Mistake::at))
                .or(() -> responses.outOfOrder(run));
    }

    @Override
    public List<Measurement> measurements() {
        int servers = CacheAdmin.FIRST_SERVERS + (stage == 1 ? 0 : 1);
        var growth = new ArrayList<>(List.of(toAdmin(10, CacheAdmin.FILL, "user", CachePlacement.MANY_KEYS)));
        if (stage > 1) {
            growth.add(toAdmin(500, CacheAdmin.ADD_SERVER));
        }
        var traffic = new ArrayList<Request>();
        for (int i = 0; i < 100; i++) {
            String server = "n" + (1 + i % servers);
            traffic.add(
                    i % 2 == 0
                            ? Request.of(400 + 5 * i, OPERATOR + 1 + i, server, PUT, "user" + i, "v" + (1 + i))
                            : Request.of(400 + 5 * i, OPERATOR + 1 + i, server, GET, "user" + i));
        }
        var grows = new Story(servers, 1, growth, List.of(), List.of());
        var all = new ArrayList<Measurement>();
        all.add(Measurements.messagesPerRequest(grows.with(traffic, List.of())));
        all.add(new Measurement("Keys on the fullest server", "of 1,000", grows, GrowingCacheRules::fullest));
        if (stage > 1) {
            all.add(new Measurement("Keys that move when n4 joins", "of 1,000", grows, GrowingCacheRules::moved));
        }
        if (stage > 2) {
            Story busy =
                    grows.with(Stream.concat(growth.stream(), traffic.stream()).toList(), List.of());
            all.add(new Measurement("Slowest response while n4 joins", "ms", busy, GrowingCacheRules::slowest));
        }
        return all;
    }

    private static double fullest(Run run) {
        CachePlacement placement = CachePlacement.of(run);
        Inventory last = placement.admin().inventories().getLast();
        return last.members().stream()
                .mapToLong(it -> placement.share(last, it))
                .max()
                .orElse(0);
    }

    private static double moved(Run run) {
        CachePlacement placement = CachePlacement.of(run);
        List<Inventory> inventories = placement.admin().inventories();
        return placement.moved(inventories.getFirst(), inventories.getLast());
    }

    private static double slowest(Run run) {
        return run.answers().stream()
                .mapToInt(it -> it.end() - it.start())
                .max()
                .orElse(0);
    }
}
