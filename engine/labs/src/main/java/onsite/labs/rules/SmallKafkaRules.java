package onsite.labs.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.LabRules;
import onsite.labs.world.Measurement;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;

/// The Kafka lab: producers and consumers use one broker. A dead or paused consumer is one whose next request never
/// comes, or comes late. [PartitionedLogModel] defines the allowed replies.
record SmallKafkaRules(int stage) implements LabRules {
    static final String PUBLISH = "publish";
    static final String POLL = "poll";
    static final String DONE = "done";
    static final String LEAVE = "leave";

    /// This many keys must use every partition. A uniform hash misses one in 2 of a million tries.
    static final int MANY_KEYS = 50;

    @Override
    public Story story(Random random, int size) {
        return new SmallKafkaStoryGenerator(random, stage).of(size);
    }

    /// Resolves a planned `done` to a partition and an offset. The plan has the group, the consumer, how many
    /// nonempty polls to go back, and which of that poll's values it processed last.
    @Override
    public Optional<ClientRequest> completed(ClientRequest planned, List<CompletedRequest> earlier) {
        if (!planned.method().equals(DONE)) {
            return Optional.of(planned);
        }
        List<?> who = planned.arguments().subList(0, 2);
        List<List<PartitionReply>> polls = earlier.reversed().stream()
                .filter(it -> it.is(POLL) && it.request().arguments().equals(who))
                .map(it -> PartitionReply.all(it).orElse(List.of()))
                .filter(all -> all.stream().anyMatch(it -> !it.values().isEmpty()))
                .limit(1 + plannedNumber(planned, 2))
                .toList();
        if (polls.isEmpty()) {
            return Optional.empty();
        }
        var choices = new ArrayList<ClientRequest>();
        for (PartitionReply each : polls.getLast()) {
            for (int count = 1; count <= each.values().size(); count++) {
                choices.add(ClientRequest.of(
                        planned.at(),
                        planned.client(),
                        planned.server(),
                        DONE,
                        String.valueOf(who.getFirst()),
                        String.valueOf(who.getLast()),
                        each.partition(),
                        each.offset() + count));
            }
        }
        return Optional.of(choices.get(Math.floorMod(plannedNumber(planned, 3), choices.size())));
    }

    private static int plannedNumber(ClientRequest planned, int index) {
        return Integer.parseInt(String.valueOf(planned.arguments().get(index)));
    }

    @Override
    public Set<Fault.Kind> faults() {
        return stage == 4 ? Set.of(Fault.Kind.CRASH) : Set.of();
    }

    @Override
    public int stories() {
        return stage == 1 ? 400 : 1_000;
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
        Downtime downtime = Downtime.of(run);
        var model = new PartitionedLogModel(downtime, stage);
        return Replies.malformed(run, SmallKafkaRules::expected)
                .or(() -> downtime.unresponsive(run, _ -> false))
                .or(() -> PossibleStatesChecker.check(run, PartitionedLogModel.EMPTY, model::next))
                .or(() -> unused(run));
    }

    private static String expected(CompletedRequest answer) {
        return switch (answer.request().method()) {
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
                keys.add(Replies.argument(each, 0));
                used.add(PartitionReply.position(each).orElseThrow().partition());
            }
        }
        return IntStream.range(0, PartitionReply.PARTITIONS)
                .filter(it -> keys.size() >= MANY_KEYS && !used.contains(it))
                .mapToObj(it -> RuleViolation.at(
                        run.now(), "None of %d different keys goes to partition %d.".formatted(keys.size(), it)))
                .findFirst();
    }

    /// Four consumers join in turn, and the group rebalances each time.
    @Override
    public List<Measurement> measurements() {
        List<String> consumers = SmallKafkaStoryGenerator.CONSUMERS.subList(0, stage == 1 ? 1 : 4);
        var requests = new ArrayList<>(List.of(ClientRequest.of(10, 1, Downtime.SERVER, PUBLISH, "order-1", "paid")));
        for (int members = 1; members <= consumers.size(); members++) {
            for (int i = 0; i < 4 * members; i++) {
                int at = requests.getLast().at() + 30;
                String consumer = consumers.get(i % members);
                requests.add(ClientRequest.of(at, 1, Downtime.SERVER, POLL, "billing", consumer));
            }
        }
        var story = new Story(1, 1, requests, List.of(), List.of());
        Measurement time = StandardMeasurements.responseTime(story);
        String label = "Partitions moved as a group grows to four";
        return stage == 1 ? List.of(time) : List.of(new Measurement(label, "", story, SmallKafkaRules::moves), time);
    }

    private static int moves(SimulatedRun run) {
        Map<Integer, String> owners = new HashMap<>();
        int moves = 0;
        for (CompletedRequest poll :
                run.answers().stream().filter(it -> it.is(POLL)).toList()) {
            String consumer = Replies.argument(poll, 1);
            for (PartitionReply each : PartitionReply.all(poll).orElse(List.of())) {
                String former = owners.put(each.partition(), consumer);
                moves += former == null || former.equals(consumer) ? 0 : 1;
            }
        }
        return moves;
    }
}
