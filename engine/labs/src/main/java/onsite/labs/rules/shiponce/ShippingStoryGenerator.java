package onsite.labs.rules.shiponce;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summarizingInt;
import static onsite.labs.rules.shiponce.OrderBroker.WAREHOUSE;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.labs.rules.toolkit.ScenarioSelector;
import onsite.labs.rules.toolkit.ServerCrashes;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates one story (test scenario) for [ExactlyOnceShippingRules]: a few purchases, repeated clicks, and faults
/// while one is on its way to the warehouse.
final class ShippingStoryGenerator {
    private static final String SHOP = ServerCrashes.SERVER;
    private static final String BROKER = OrderBroker.NAME;
    private static final List<String> CUSTOMERS = List.of("ann", "ben");

    /// One name is a prefix of another, to catch programs that search their files by substring.
    private static final List<String> ITEMS = List.of("tea", "tea", "jam", "teapot");

    /// Two customer and key pairs per entry, which sloppy code treats as the same.
    private static final List<String> LOOK_ALIKES = List.of(
            "ann 12 ann1 2", // glued together
            "joann k1 ann k1jo", // glued, the key first
            "ann ben ben ann", // in any order
            "ann k1 ann k12", // one begins with the other
            "ann k1 joann k1", // one ends with the other
            "ann k1 ann K1", // in any case
            "ann Aa ann BB", // by Java's hashCode
            "ann 7c9e6679742540de944be07fc1f90ae7 ann 7c9e6679742540de944be07fc1f90ae8");

    /// Milliseconds between the orders of a batch: enough for each one's syncs.
    private static final int SPACING = 60;

    private static final int ORDERS_MAX = 5_000;
    private static final int BURST_MAX = 1_030;
    private static final int BACKLOG_MAX = 260;

    /// Any program can work off this many orders in the time that it has to settle.
    private static final int CROWD_MAX = 120;

    private enum Scenario {
        FEW_ORDERS,
        CROWD
    }

    private final StoryRandom random;
    private final int stage;
    private final WorkloadAndFaultBuilder story = new WorkloadAndFaultBuilder();
    private final List<ClientRequest> purchases = new ArrayList<>();

    ShippingStoryGenerator(StoryRandom random, int stage) {
        this.random = random;
        this.stage = stage;
    }

    Story of(int size) {
        buy(20 + random.pause());
        if (ScenarioSelector.forSize(size, Scenario.values()) == Scenario.CROWD && random.oneIn(3)) {
            crowd();
        } else if (random.oneIn(30)) {
            ages();
        } else if (random.oneIn(stage == 1 ? 3 : 12)) {
            lookAlikes();
        } else {
            for (int i = random.nextInt(1 + size / 3); i > 0; i--) {
                buy(purchases.getLast().at() + gap());
            }
            ClientRequest victim = random.pick(purchases);
            if (stage > 1) {
                injectFaults(victim);
            }
            for (int i = random.nextInt(stage == 1 ? 5 : 3); i > 0; i--) {
                clickAgain(victim, victim.at() + gap());
            }
        }
        story.outlastingFaultsEnd().ifPresent(at -> story.request(at, BROKER, OrderBroker.SIZE));
        story.sortRequests();
        return story.build(2, random.storySeed());
    }

    /// Returns a story in which more than `limit` orders come between the first one and its duplicates: another
    /// click, if that's within a minute, and in stage 3, another delivery.
    ///
    /// @param restarts whether the warehouse restarts before the first order comes again
    static Optional<Story> beyond(int limit, int stage, boolean restarts) {
        int start = 3_000;
        if (limit > (stage == 3 ? ORDERS_MAX : (Fault.VERY_LONG_MILLIS - start) / SPACING)) {
            return Optional.empty();
        }
        var story = new WorkloadAndFaultBuilder();
        var first = ClientRequest.of(20, 1, SHOP, ExactlyOnceShippingRules.ORDER, "ann", "k1", "jam");
        story.add(first);
        for (int i = 0; i <= limit; i++) {
            story.add(first.with("ben", "k" + i, "tea").by(2 + i % 20).at(start + 1 + i * SPACING));
        }
        int end = story.requests().getLast().at() + SPACING;
        if (end < Fault.VERY_LONG_MILLIS + 1_000) {
            story.add(first.at(end));
        }
        // A program that passes the other stories may need twice as long to work off the orders.
        story.request(2 * end, 1, BROKER, OrderBroker.SIZE);
        if (stage == 3) {
            // The broker's restart fixes the times at which it delivers the first order again.
            story.lose(1, start, WAREHOUSE, BROKER);
            story.crash(start - 1, start, BROKER);
            for (int at = start; at < end + 1_000; at += OrderBroker.ACK_MILLISECONDS_MAX) {
                story.lose(at, at + 1, BROKER, WAREHOUSE);
            }
        }
        if (restarts) {
            story.crash(end + 500, end + 502, WAREHOUSE);
        }
        return Optional.of(story.build(2));
    }

    /// Returns a story in which more than `limit` orders wait for the broker, and n1 restarts before it's back.
    static Optional<Story> backlog(int limit) {
        if (limit > BACKLOG_MAX) {
            return Optional.empty();
        }
        return beyond(limit, 2, false).map(story -> {
            int end = story.requests().getLast().at() / 2;
            var outage = Fault.of(Kind.LOST, 1, end + 2_000, 0, SHOP, BROKER);
            return story.with(story.requests(), List.of(outage, Fault.crash(end + 500, end + 510, SHOP)));
        });
    }

    /// Returns a story in which as many orders wait for the broker as any program has to work off in time.
    static Story longestBacklog() {
        var story = new WorkloadAndFaultBuilder();
        for (int i = 0; i < CROWD_MAX; i++) {
            story.request(20 + i * SPACING, 1 + i % 20, SHOP, ExactlyOnceShippingRules.ORDER, "ben", "k" + i, "tea");
        }
        story.crash(1, 20 + CROWD_MAX * SPACING, BROKER);
        return story.build(2);
    }

    /// Returns a story with words that sloppy code confuses: items that look like order numbers or like each other,
    /// and names that differ only in case or in leading zeros. Everyone clicks before and after a restart.
    static Story similarWords(int stage) {
        var story = new WorkloadAndFaultBuilder();
        String before = "ann k1 tea,ann k1 Tea,ann k1 te,Ann k1 tea,ann 7 6,ann 7 06,ann 007 7";
        int at = 20;
        for (String round : List.of(before, before + ",ben k1 1,ben k2 2,ben k3 7up,ben k4 Tea")) {
            for (String click : round.split(",")) {
                story.request(at, SHOP, ExactlyOnceShippingRules.ORDER, (Object[]) click.split(" "));
                at += 300;
            }
            for (String server : List.of(SHOP, WAREHOUSE).subList(0, stage - 1)) {
                story.crash(at, at + 10, server);
            }
            at += 300;
        }
        return story.build(2);
    }

    /// Inserts `count` purchases, which may pile up during an outage. Then servers may restart, and a customer clicks
    /// again.
    Optional<Story> burst(Story base, int at, int count) {
        int customers = random.pick(List.of(1, 12, count));
        for (int i = 0; i <= count; i++) {
            purchases.add(order(at + (i + 1) * SPACING, "cat" + i % customers, "" + i / customers, random.pick(ITEMS)));
        }
        int end = purchases.getLast().at() + SPACING;
        for (int i = stage == 1 ? 0 : random.nextInt(3); i > 0; i--) {
            story.crash(end, end + 10, stage == 3 && random.nextBoolean() ? WAREHOUSE : SHOP);
            end += 100;
        }
        if (stage > 1 && count <= BACKLOG_MAX && !random.oneIn(4)) {
            switch (random.nextInt(stage + 2)) {
                case 0, 1, 2 -> story.lose(at, end, SHOP, BROKER);
                case 3 -> story.lose(at, end, BROKER, WAREHOUSE);
                default -> story.lose(at, end, WAREHOUSE, BROKER);
            }
            end += ExactlyOnceShippingRules.SETTLING + count * SPACING;
        }
        clickAgain(random.nextBoolean() ? purchases.getFirst() : random.pick(purchases), end);
        int clients =
                base.requests().stream().mapToInt(ClientRequest::client).max().orElse(0);
        story.replaceRequests(it -> it.by(clients + it.client()));
        Story longer = base.withBurst(at, end + SPACING - at, story.requests());
        story.addAll(longer.faults());
        var all = new ArrayList<>(longer.requests());
        int over = story.faults().stream()
                .mapToInt(Fault::until)
                .reduce(all.getLast().at(), Math::max);
        all.add(ClientRequest.of(over + 2 * SPACING * all.size(), clients + 1, BROKER, OrderBroker.SIZE));
        return count <= BURST_MAX ? Optional.of(longer.with(all, story.faults())) : Optional.empty();
    }

    /// Whether customers click again within about a minute, and servers get extra time for more than a crowd of orders.
    static boolean hasFairTiming(Story story) {
        List<ClientRequest> orders = story.requests().stream()
                .filter(it -> it.is(ExactlyOnceShippingRules.ORDER))
                .toList();
        int end = story.requests().stream().mapToInt(ClientRequest::at).max().orElse(0);
        var clicks = orders.stream()
                .collect(groupingBy(it -> it.arguments().subList(0, 2), summarizingInt(ClientRequest::at)));
        return clicks.values().stream().allMatch(it -> it.getMax() - it.getMin() < Fault.VERY_LONG_MILLIS + 1_000)
                && (orders.size() <= CROWD_MAX
                        || story.faults().stream().allMatch(it -> it.until() <= end - orders.size() * SPACING));
    }

    private int gap() {
        return switch (random.nextInt(6)) {
            case 0 -> 0;
            case 1 -> random.logUniform(300, 6_000);
            default -> random.pause();
        };
    }

    /// Each customer's keys are k1, k2 and so on, so they collide with the other's.
    private void buy(int at) {
        String customer = random.pick(CUSTOMERS);
        long key = 1
                + purchases.stream()
                        .filter(it -> it.arguments().contains(customer))
                        .count();
        purchases.add(order(at, customer, "k" + key, random.pick(ITEMS)));
    }

    private void clickAgain(ClientRequest purchase, int at) {
        String item = random.oneIn(5) ? random.pick(ITEMS) : purchase.argument(2);
        var _ = order(at, purchase.argument(0), purchase.argument(1), item);
    }

    private ClientRequest order(int at, String customer, String key, String item) {
        story.request(at, SHOP, ExactlyOnceShippingRules.ORDER, customer, key, item);
        return story.requests().getLast();
    }

    /// Adds many orders that come between the first one and its duplicate, overtake it, or pile up.
    private void crowd() {
        ClientRequest first = purchases.getFirst();
        CrowdFault fault = drawCrowdFault();
        int count = switch (fault) {
            case BROKER_DOWN -> 12;
            case LATE_DUPLICATE -> random.nextInt(12, 30);
            case DELIVERY_LOST, NONE -> random.nextInt(12, 105);
            case ACKS_LOST -> 105;
        };
        for (int i = 1; i < count; i++) {
            buy(first.at() + i * SPACING);
        }
        int end = purchases.getLast().at() + SPACING;
        int second = first.at() + SPACING;
        switch (fault) {
            case BROKER_DOWN -> story.crash(1, end, BROKER);
            case LATE_DUPLICATE -> story.fault(Kind.TWICE, 1, second, Fault.DELAY_MAX, SHOP, BROKER);
            case DELIVERY_LOST -> story.lose(1, second, BROKER, WAREHOUSE);
            case ACKS_LOST -> story.lose(1, end + 1_000, WAREHOUSE, BROKER);
            case NONE -> {}
        }
        if (stage > 1 && random.nextBoolean()) {
            end += 100;
            story.crash(end - 50, end - 1, SHOP);
        }
        if (stage == 3 && random.nextBoolean()) {
            story.crash(end, end + 1, WAREHOUSE);
        }
        clickAgain(first, end);
        buy(end + SPACING);
    }

    /// The fault that accompanies a [#crowd]. Seeds depend on the order.
    private enum CrowdFault {
        BROKER_DOWN,
        LATE_DUPLICATE,
        DELIVERY_LOST,
        NONE,
        ACKS_LOST
    }

    private CrowdFault drawCrowdFault() {
        if (stage == 1) {
            return CrowdFault.NONE;
        }
        var possible = new ArrayList<>(List.of(CrowdFault.values()));
        if (stage == 2) {
            possible.remove(CrowdFault.ACKS_LOST);
        }
        return possible.get(random.nextInt(possible.size()));
    }

    /// Two purchases with similar names. The shop may have to read the first one from its disk.
    private void lookAlikes() {
        List<String> words = List.of(random.pick(LOOK_ALIKES).split(" "));
        int one = 2 * random.nextInt(2);
        int other = 2 - one;
        int at = purchases.getFirst().at() + SPACING;
        ClientRequest first = order(at, words.get(one), words.get(one + 1), "tea");
        if (stage > 1 && random.nextBoolean()) {
            story.crash(at + 100, at + 150, SHOP);
        }
        ClientRequest second = order(at + 300, words.get(other), words.get(other + 1), random.pick(ITEMS));
        clickAgain(random.nextBoolean() ? first : second, second.at() + gap());
    }

    /// Delays a repeated click, a duplicate or the broker's recovery by a minute.
    private void ages() {
        ClientRequest first = purchases.getFirst();
        int end = first.at() + Fault.VERY_LONG_MILLIS;
        switch (stage == 1 ? 0 : random.nextInt(3)) {
            case 0 -> clickAgain(first, end);
            case 1 -> story.crash(1, end, BROKER);
            default -> {
                int crash = first.at() + 100;
                story.lose(1, crash, WAREHOUSE, BROKER);
                story.crash(crash, end, BROKER);
            }
        }
    }

    private void injectFaults(ClientRequest victim) {
        if (stage == 3 && random.oneIn(12)) {
            // A duplicate arrives while the first delivery may not be on disk yet.
            int at = victim.at();
            story.fault(Kind.TWICE, at, at + 500, 1, BROKER, WAREHOUSE);
            story.crash(at + 10 + random.logUniform(5, 200), at + 300, WAREHOUSE);
            return;
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            disturb(victim);
        }
        if (random.nextInt(stage == 2 ? 4 : 2) > 0) {
            crash(victim, SHOP);
        }
        if (stage == 3 && random.nextInt(3) > 0) {
            crash(victim, WAREHOUSE);
        }
    }

    private void disturb(ClientRequest victim) {
        int at = random.nextBoolean() ? victim.at() : moment(victim.at());
        String server = random.nextBoolean() ? SHOP : WAREHOUSE;
        String[] link = random.nextBoolean() ? new String[] {server, BROKER} : new String[] {BROKER, server};
        // Each unconfirmed retry is another duplicate that n2 has to process.
        int until = at + Math.min(2_500, random.faultLength());
        switch (random.nextInt(5)) {
            case 0 -> story.crash(at, at + random.faultLength(), BROKER);
            case 1, 2 -> story.lose(at, until, link);
            case 3 -> story.fault(random.lateOrTwice(), at, until, random.delay(), link);
            default -> {
                // The next order overtakes this one.
                story.lose(victim.at(), victim.at() + 40, link);
                buy(victim.at() + 40);
            }
        }
    }

    /// Crashes a server while the order is in flight or later, and maybe again during recovery.
    private void crash(ClientRequest victim, String server) {
        int at = moment(victim.at()) + (random.nextInt(3) > 0 ? 0 : random.nextInt(3_000));
        int until = at + random.logUniform(1, random.nextInt(4) > 0 ? 1_000 : 8_000);
        story.add(random.crash(at, until, server));
        if (random.oneIn(4)) {
            int again = moment(until) + (random.nextBoolean() ? 0 : random.delay());
            story.add(random.crash(again, again + random.pause(), server));
        }
        int back = story.faults().getLast().until();
        if (random.nextBoolean()) {
            clickAgain(victim, back + random.pause());
        }
        if (random.nextBoolean()) {
            buy(back + random.pause());
        }
    }

    private int moment(int start) {
        return random.moment(start, random.nextBoolean() ? 20 : 55);
    }
}
