package onsite.labs.rules.smallkafka;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import onsite.labs.rules.toolkit.ConsistencyChecks;
import onsite.labs.rules.toolkit.PossibleStatesChecker;
import onsite.labs.rules.toolkit.ServerCrashes;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.LabRules;
import onsite.labs.world.LabSettings;
import onsite.labs.world.Measurement;
import onsite.labs.world.Probe;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// The Kafka lab: producers and consumers use one broker. A dead or paused consumer is one whose next request never
/// comes, or comes late. [PartitionedLogModel] defines the allowed replies.
public record SmallKafkaRules(int stage) implements LabRules {
    static final String PUBLISH = "publish";
    static final String POLL = "poll";
    static final String DONE = "done";
    static final String LEAVE = "leave";

    /// This many keys must use every partition. A uniform hash misses one in 2 of a million tries.
    static final int MANY_KEYS = 50;

    private static final int VALUES_MAX = 1_100;

    @Override
    public Story story(StoryRandom random, int size) {
        return new SmallKafkaStoryGenerator(random, stage).of(size);
    }

    /// Resolves a planned `done` to a partition and an offset. The plan has the group, the consumer, how many
    /// nonempty polls to go back, and which of that poll's values it processed last.
    @Override
    public Optional<ClientRequest> completed(ClientRequest planned, List<CompletedRequest> earlier) {
        if (!planned.is(DONE)) {
            return Optional.of(planned);
        }
        List<?> who = planned.arguments().subList(0, 2);
        List<List<PartitionReply>> polls = earlier.reversed().stream()
                .filter(it -> it.is(POLL) && it.request().arguments().equals(who))
                .map(it -> PartitionReply.all(it).orElse(List.of()))
                .filter(all -> all.stream().anyMatch(it -> !it.values().isEmpty()))
                .limit(1 + planned.number(2))
                .toList();
        if (polls.isEmpty()) {
            return Optional.empty();
        }
        var choices = new ArrayList<ClientRequest>();
        for (PartitionReply each : polls.getLast()) {
            for (int count = 1; count <= each.values().size(); count++) {
                choices.add(planned.with(
                        planned.argument(0), planned.argument(1), each.partition(), each.offset() + count));
            }
        }
        return Optional.of(choices.get(Math.floorMod(planned.number(3), choices.size())));
    }

    /// A consumer has only one poll under way, so a new group looks for a value that isn't synced yet.
    @Override
    public List<ClientRequest> repeats(ClientRequest first) {
        if (stage < 4 || first.is(POLL) || first.is(LEAVE)) {
            return List.of();
        }
        return first.is(DONE) ? List.of(first) : List.of(first, first.calling(POLL, "audit", "ann"));
    }

    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        return count > VALUES_MAX
                ? Optional.empty()
                : Optional.of(new SmallKafkaStoryGenerator(random, stage).burst(story, at, count));
    }

    @Override
    public int waitMillisMax(Story story) {
        return DAY_MILLIS;
    }

    /// One partition gets more than `limit` values, and then a group reads them all.
    @Override
    public List<Probe> beyond(int limit) {
        if (limit > VALUES_MAX) {
            return List.of();
        }
        var story = new WorkloadAndFaultBuilder();
        var poll = ClientRequest.of(10, 1, ServerCrashes.SERVER, POLL, "billing", "ann");
        IntStream.range(0, limit + 2).forEach(it -> story.add(poll.calling(PUBLISH, "order-1", "paid-" + it)));
        for (int read = 0; read < limit + 7; read += 5) {
            story.add(poll);
            story.add(poll.calling(DONE, "billing", "ann", 0, -1));
        }
        return List.of(Probe.of(story.build(1), Probe.address(1, limit + 1)));
    }

    @Override
    public LabSettings settings() {
        return LabSettings.of(stage == 1 ? 400 : 1_000, stage == 4 ? Set.of(Fault.Kind.CRASH) : Set.of())
                .build();
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        ServerCrashes downtime = ServerCrashes.of(run);
        var model = new PartitionedLogModel(downtime, stage);
        return ConsistencyChecks.malformed(run, SmallKafkaRules::expected)
                .or(() -> downtime.unresponsive(run, _ -> false))
                .or(() -> PossibleStatesChecker.check(run, PartitionedLogModel.EMPTY, model::next))
                .or(() -> unused(run));
    }

    private static String expected(CompletedRequest answer) {
        return switch (answer.method()) {
            case PUBLISH ->
                PartitionReply.position(answer).isPresent() ? "" : "[partition, offset], with a partition from 0 to 3";
            case POLL ->
                PartitionReply.all(answer).isPresent()
                        ? ""
                        : "a list of [partition, offset, values], for different partitions from 0 to 3";
            case DONE -> answer.result() instanceof Boolean ? "" : "true or false";
            default -> "";
        };
    }

    private static Optional<RuleViolation> unused(SimulatedRun run) {
        var keys = new HashSet<String>();
        var used = new HashSet<Integer>();
        for (CompletedRequest each : run.answers()) {
            if (each.isOk() && each.is(PUBLISH)) {
                keys.add(each.argument(0));
                used.add(PartitionReply.position(each).orElseThrow().partition());
            }
        }
        for (int partition = 0; partition < PartitionReply.PARTITIONS; partition++) {
            if (keys.size() >= MANY_KEYS && !used.contains(partition)) {
                return RuleViolation.at(run.now())
                        .because("None of %d different keys goes to partition %d.", keys.size(), partition);
            }
        }
        return Optional.empty();
    }

    /// Four consumers join in turn, and the group rebalances each time.
    @Override
    public List<Measurement> measurements() {
        List<String> consumers = SmallKafkaStoryGenerator.CONSUMERS.subList(0, stage == 1 ? 1 : 4);
        var load = new WorkloadAndFaultBuilder();
        load.request(10, 1, ServerCrashes.SERVER, PUBLISH, "order-1", "paid");
        for (int members = 1; members <= consumers.size(); members++) {
            for (int i = 0; i < 4 * members; i++) {
                int at = load.requests().getLast().at() + 30;
                String consumer = consumers.get(i % members);
                load.request(at, 1, ServerCrashes.SERVER, POLL, "billing", consumer);
            }
        }
        Story story = load.build(1);
        Measurement time = Measurement.responseTime(story);
        String label = "Partitions moved as a group grows to four";
        return stage == 1 ? List.of(time) : List.of(new Measurement(label, "", story, SmallKafkaRules::moves), time);
    }

    private static int moves(SimulatedRun run) {
        Map<Integer, String> owners = new HashMap<>();
        int moves = 0;
        for (CompletedRequest poll : run.answers(POLL)) {
            String consumer = poll.argument(1);
            for (PartitionReply each : PartitionReply.all(poll).orElse(List.of())) {
                String former = owners.put(each.partition(), consumer);
                moves += former == null || former.equals(consumer) ? 0 : 1;
            }
        }
        return moves;
    }
}
