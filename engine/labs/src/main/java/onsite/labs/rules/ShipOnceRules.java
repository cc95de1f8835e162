package onsite.labs.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.LabRules;
import onsite.labs.world.Measurement;
import onsite.labs.world.RandomFaultInjector;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.SimulatedService;
import onsite.labs.world.Story;

/// The exactly-once delivery lab: customers order at n1, and n2 ships what the [OrderBroker] delivers.
/// [ShipmentChecker] checks the result.
///
/// @param brokers a new one for each run
record ShipOnceRules(int stage, Supplier<OrderBroker> brokers) implements LabRules {
    static final String ORDER = "order";

    /// Milliseconds after the last fault and request by which all work must be finished.
    static final int SETTLING = 5_000;

    ShipOnceRules(int stage) {
        this(stage, () -> new OrderBroker(new SimulatedOrderQueue(), Optional.empty()));
    }

    static OrderBroker broker(SimulatedRun run) {
        return run.service(OrderBroker.NAME, OrderBroker.class);
    }

    @Override
    public Story story(Random random, int size) {
        return new ShipOnceStoryGenerator(random, stage).of(size);
    }

    /// Variations swap the servers, but customers always go to the shop.
    @Override
    public Optional<ClientRequest> completed(ClientRequest planned, List<CompletedRequest> earlier) {
        return Optional.of(planned.method().equals(ORDER) ? planned.to(Downtime.SERVER) : planned);
    }

    /// [RandomFaultInjector] would crash both servers, so stage 2 has only the crashes of its stories.
    @Override
    public Set<Kind> faults() {
        return switch (stage) {
            case 1 -> Set.of();
            case 2 -> RandomFaultInjector.NETWORK;
            default -> Set.of(Kind.CUT, Kind.LOST, Kind.LATE, Kind.TWICE, Kind.CRASH);
        };
    }

    @Override
    public boolean isFair(Story story) {
        return FaultGenerators.hasBoundedDelays(story)
                && (stage > 2 || story.faults().stream().noneMatch(it -> it.hits(Kind.CRASH, OrderBroker.WAREHOUSE)));
    }

    @Override
    public Map<String, SimulatedService> services() {
        return Map.of(OrderBroker.NAME, brokers.get());
    }

    @Override
    public int stories() {
        return stage == 1 ? 400 : stage == 2 ? 2_000 : 3_000;
    }

    /// A timer of exactly a second is still in time.
    @Override
    public int clientTimeoutMillis() {
        return 1_100;
    }

    /// Longer than [#SETTLING], to detect messages that never stop.
    @Override
    public int recoveryMillis() {
        return SETTLING + 2_100;
    }

    @Override
    public boolean waitsForRecovery(Story story) {
        return true;
    }

    @Override
    public boolean clientsTryOthers() {
        return false;
    }

    @Override
    public boolean maySpreadRequests() {
        return false;
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        return Replies.malformed(run, ShipOnceRules::expected).or(() -> new ShipmentChecker(run, stage != 2).wrong());
    }

    private static String expected(CompletedRequest answer) {
        return !answer.is(ORDER) || (answer.result() instanceof Long number && number > 0) ? "" : "a positive integer";
    }

    @Override
    public List<Measurement> measurements() {
        ClientRequest tea = ClientRequest.of(10, 1, Downtime.SERVER, ORDER, "ann", "k1", "tea");
        var plain = new Story(2, 1, List.of(tea), List.of(), List.of());
        var all = new ArrayList<>(
                List.of(StandardMeasurements.messagesPerRequest(plain), StandardMeasurements.responseTime(plain)));
        if (stage > 1) {
            Fault outage = Fault.crash(1, 5_000, OrderBroker.NAME);
            Story story = plain.with(List.of(tea), List.of(outage));
            all.add(new Measurement(
                    "Messages if the broker is down for 5 seconds",
                    "",
                    story,
                    run -> run.network().messages()));
            all.add(new Measurement(
                    "Time to catch up afterward",
                    "ms",
                    story,
                    run -> broker(run).events().getLast().at() - outage.until()));
        }
        return all;
    }
}
