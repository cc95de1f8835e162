package onsite.labs.rules.shiponce;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import onsite.labs.rules.toolkit.ConsistencyChecks;
import onsite.labs.rules.toolkit.ServerCrashes;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.LabRules;
import onsite.labs.world.LabSettings;
import onsite.labs.world.Measurement;
import onsite.labs.world.Probe;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.SimulatedService;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// The exactly-once delivery lab: customers order at n1, and n2 ships what the [OrderBroker] delivers.
/// [ShipmentChecker] checks the result.
///
/// @param brokers a new one for each run
public record ExactlyOnceShippingRules(int stage, Supplier<OrderBroker> brokers) implements LabRules {
    static final String ORDER = "order";

    /// Milliseconds after the last fault and request by which all work must be finished.
    static final int SETTLING = 5_000;

    public ExactlyOnceShippingRules(int stage) {
        this(stage, () -> new OrderBroker(new SimulatedOrderQueue(), Optional.empty()));
    }

    static OrderBroker broker(SimulatedRun run) {
        return run.service(OrderBroker.NAME, OrderBroker.class);
    }

    @Override
    public Story story(StoryRandom random, int size) {
        return new ShippingStoryGenerator(random, stage).of(size);
    }

    /// Variations swap the servers, but customers always go to the shop.
    @Override
    public Optional<ClientRequest> completed(ClientRequest planned, List<CompletedRequest> earlier) {
        return Optional.of(planned.is(ORDER) ? planned.to(ServerCrashes.SERVER) : planned);
    }

    @Override
    public List<ClientRequest> repeats(ClientRequest first) {
        return first.is(ORDER) ? List.of(first) : List.of();
    }

    @Override
    public boolean mayCrash(String server) {
        return stage >= (server.equals(OrderBroker.WAREHOUSE) ? 3 : 2);
    }

    @Override
    public List<Probe> beyond(int limit) {
        Stream<Story> duplicates = Stream.of(false, true)
                .filter(restarts -> stage == 3 || !restarts)
                .flatMap(restarts -> ShippingStoryGenerator.beyond(limit, stage, restarts).stream());
        Optional<Story> backlog = stage > 1 ? ShippingStoryGenerator.backlog(limit) : Optional.empty();
        return Stream.concat(duplicates, backlog.stream()).map(Probe::of).toList();
    }

    /// Outages have any length, but a customer clicks again within a minute.
    @Override
    public int waitMillisMax(Story story) {
        return story.requests().stream().filter(it -> it.is(ORDER)).count() == 1 ? DAY_MILLIS : 0;
    }

    @Override
    public List<Probe> extremes(SimulatedRun calm) {
        Probe words = Probe.of(ShippingStoryGenerator.similarWords(stage));
        return stage == 1 ? List.of(words) : List.of(words, Probe.of(ShippingStoryGenerator.longestBacklog()));
    }

    /// During a fault, the burst consists of retries, so nothing piles up.
    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        if (story.faults().stream().noneMatch(it -> it.lasts(at))) {
            return new ShippingStoryGenerator(random, stage).burst(story, at, count);
        }
        int millis = count * random.logUniform(200, 2_000);
        var end = ClientRequest.of(at + millis, story.size() + 1, OrderBroker.NAME, OrderBroker.SIZE);
        // Without confirmations, each retry would be another message for n2.
        return Optional.of(story.withBurst(at, millis, List.of(end)))
                .filter(it -> millis <= waitMillisMax(it))
                .filter(it -> it.faults().stream()
                        .noneMatch(fault -> fault.hits(Kind.LOST, OrderBroker.NAME)
                                && fault.servers().contains(ServerCrashes.SERVER)));
    }

    @Override
    public LabSettings settings() {
        // Injected crashes would hit both servers, so stage 2 has only the crashes of its stories.
        var builder = switch (stage) {
            case 1 -> LabSettings.of(400, Set.of());
            case 2 -> LabSettings.of(2_000, Fault.NETWORK);
            default -> LabSettings.of(3_000, Fault.NETWORK_AND_CRASHES);
        };
        return builder.clientTimeoutMillis(1_100) // a timer of exactly a second is still in time
                .recoveryMillis(SETTLING + 2_100) // longer, to detect messages that never stop
                .alwaysWaitsForRecovery(true)
                .build();
    }

    @Override
    public boolean isFair(Story story) {
        return story.hasBoundedDelays()
                && ShippingStoryGenerator.hasFairTiming(story)
                && (stage > 2 || story.faults().stream().noneMatch(it -> it.hits(Kind.CRASH, OrderBroker.WAREHOUSE)));
    }

    @Override
    public Map<String, SimulatedService> services() {
        return Map.of(OrderBroker.NAME, brokers.get());
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        return ConsistencyChecks.malformed(run, ExactlyOnceShippingRules::expected)
                .or(() -> new ShipmentChecker(run, stage != 2).wrong());
    }

    private static String expected(CompletedRequest answer) {
        return !answer.is(ORDER) || (answer.result() instanceof Long number && number > 0) ? "" : "a positive integer";
    }

    @Override
    public List<Measurement> measurements() {
        ClientRequest tea = ClientRequest.of(10, 1, ServerCrashes.SERVER, ORDER, "ann", "k1", "tea");
        var plain = new Story(2, 1, List.of(tea), List.of(), List.of());
        var all = new ArrayList<>(List.of(Measurement.messagesPerRequest(plain), Measurement.responseTime(plain)));
        if (stage > 1) {
            Fault outage = Fault.crash(1, 5_000, OrderBroker.NAME);
            Story story = plain.with(List.of(tea), List.of(outage));
            all.add(Measurement.messages("Messages if the broker is down for 5 seconds", story));
            all.add(new Measurement(
                    "Time to catch up afterward",
                    "ms",
                    story,
                    run -> broker(run).events().getLast().at() - outage.until()));
        }
        return all;
    }
}
