package onsite.labs.rules.uniqueids;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.IntStream;
import onsite.labs.rules.toolkit.ConsistencyChecks;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.JsonValues;
import onsite.labs.world.LabRules;
import onsite.labs.world.LabSettings;
import onsite.labs.world.Measurement;
import onsite.labs.world.Probe;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;
import org.jspecify.annotations.Nullable;

/// The unique IDs lab: no ID may repeat, and from stage 2 on, IDs sort by time.
public record UniqueIdsRules(int stage) implements LabRules {
    /// IDs issued more than this many milliseconds apart must be in order, across servers.
    static final int ROUGHLY = 10_000;

    static final int CRASHES_MAX = 5;
    private static final long ID_MAX = (1L << 53) - 1;

    /// With this many clients, their addresses can't all appear in their IDs by chance.
    private static final int ADDRESSES = 4;

    private boolean isSorted() {
        return stage == 2;
    }

    @Override
    public Story story(StoryRandom random, int size) {
        return new UniqueIdsStoryGenerator(random, isSorted()).story(size);
    }

    @Override
    public List<ClientRequest> repeats(ClientRequest first) {
        return List.of(first);
    }

    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        return Optional.of(new UniqueIdsStoryGenerator(random, isSorted()).burst(story, at, count));
    }

    @Override
    public int waitMillisMax(Story story) {
        return DAY_MILLIS;
    }

    /// Crashes a server right after the last ID of a block, and after each of the next two.
    @Override
    public List<Probe> beyond(int limit) {
        if (limit > UniqueIdsStoryGenerator.IDS_MAX - 5) {
            return List.of();
        }
        var story = new WorkloadAndFaultBuilder();
        IntStream.range(0, limit + 5).forEach(_ -> story.request(10, 1, "n1", UniqueIdsStoryGenerator.NEW_ID));
        return IntStream.rangeClosed(limit, limit + 2)
                .mapToObj(it -> Probe.of(story.build(UniqueIdsStoryGenerator.SERVERS), Probe.address(1, it)))
                .toList();
    }

    /// Both the number of restarts and the IDs between them reach two digits.
    @Override
    public List<Probe> extremes(SimulatedRun calm) {
        var story = new WorkloadAndFaultBuilder();
        for (int life = 0; life < 15; life++) {
            for (int client = 1; client <= 15; client++) {
                story.request(1_000 * life + 100 + 30 * client, client, "n1", UniqueIdsStoryGenerator.NEW_ID);
            }
            story.crash(1_000 * life + 990, 1_000 * life + 1_000, "n1");
        }
        return List.of(Probe.of(story.build(UniqueIdsStoryGenerator.SERVERS)));
    }

    @Override
    public LabSettings settings() {
        return LabSettings.of(1_200, isSorted() ? Set.of(Fault.Kind.CRASH, Fault.Kind.CLOCK) : Set.of(Fault.Kind.CRASH))
                .recoveryMillis(ROUGHLY + 1)
                .epoch((420L << 32) - 2_000) // March 2027, two seconds before the lowest 32 bits wrap around
                .build();
    }

    @Override
    public boolean isFair(Story story) {
        return story.requests().size() + story.last().size() <= UniqueIdsStoryGenerator.IDS_MAX
                && (!isSorted() || story.faults().stream().allMatch(it -> isWithinBounds(it, story)));
    }

    private static boolean isWithinBounds(Fault fault, Story story) {
        var alike = story.faults().stream().filter(it -> it.hits(fault.kind(), fault.server()));
        if (fault.kind() == Fault.Kind.CLOCK) {
            return alike.filter(it -> it.lasts(fault.at()))
                            .mapToInt(Fault::amount)
                            .sum()
                    <= UniqueIdsStoryGenerator.BEHIND_MAX;
        }
        return fault.kind() != Fault.Kind.CRASH || alike.count() <= CRASHES_MAX;
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        List<CompletedRequest> ids = run.answers(CompletedRequest::isOk);
        return RuleViolation.first(ids, this::malformed)
                .or(() -> repeated(ids))
                .or(() -> borrowed(ids))
                .or(() -> closed(run))
                .or(() -> isSorted() ? unsorted(run, ids) : Optional.empty());
    }

    private Optional<RuleViolation> malformed(CompletedRequest answer) {
        Object id = answer.result();
        boolean fits = isSorted()
                ? id instanceof Long number && number >= 0 && number <= ID_MAX
                : id instanceof Long || id instanceof String;
        if (fits) {
            return Optional.empty();
        }
        String flaw = whyMalformed(id);
        return RuleViolation.in(answer)
                .because("%s returns the ID %s, which %s.", answer.server(), JsonValues.text(id), flaw);
    }

    private String whyMalformed(@Nullable Object id) {
        if (!(id instanceof Long number)) {
            return isSorted() ? "isn't an integer" : "is neither a string nor an integer";
        }
        if (number < 0) {
            return "is negative";
        }
        int bits = Long.SIZE - Long.numberOfLeadingZeros(number);
        return "needs " + bits + " bits instead of 53";
    }

    private static Optional<RuleViolation> repeated(List<CompletedRequest> ids) {
        Map<String, CompletedRequest> seen = new HashMap<>();
        for (CompletedRequest each : ids) {
            CompletedRequest first = seen.putIfAbsent(String.valueOf(each.result()), each);
            if (first != null) {
                String id = each.resultText();
                RuleViolation.Evidence both = RuleViolation.in(first, each);
                return first.server().equals(each.server())
                        ? both.because("%s returns the ID %s twice.", each.server(), id)
                        : both.because("%s and %s both return the ID %s.", first.server(), each.server(), id);
            }
        }
        return Optional.empty();
    }

    /// Finds IDs built from the client's address, which is unique in a simulation, but not in reality.
    private static Optional<RuleViolation> borrowed(List<CompletedRequest> ids) {
        if (!ids.stream().allMatch(it -> it.result() instanceof String id && id.contains(it.address()))
                || ids.stream().map(it -> it.client()).distinct().count() < ADDRESSES) {
            return Optional.empty();
        }
        CompletedRequest last = ids.getLast();
        return RuleViolation.in(last)
                .because(
                        "%s builds the ID %s from the client's address, which real clients reuse.",
                        last.server(), last.resultText());
    }

    /// Checks availability. Only a crash excuses a missing response.
    private static Optional<RuleViolation> closed(SimulatedRun run) {
        return run.answers().stream()
                .filter(it -> !it.isOk()
                        && !run.hasFault(fault ->
                                fault.hits(Fault.Kind.CRASH, it.server()) && ConsistencyChecks.matters(run, fault, it)))
                .findFirst()
                .flatMap(it -> RuleViolation.in(it)
                        .because("%s is up, but client %d gets no ID from it.", it.server(), it.client()));
    }

    private static Optional<RuleViolation> unsorted(SimulatedRun run, List<CompletedRequest> ids) {
        Function<String, List<CompletedRequest>> from =
                server -> run.answers(it -> it.isOk() && it.server().equals(server));
        BiPredicate<CompletedRequest, CompletedRequest> longBefore =
                (first, second) -> second.start() - first.end() > ROUGHLY;
        return RuleViolation.first(
                        run.servers(), server -> smaller(from.apply(server), CompletedRequest::before, "before"))
                .or(() -> smaller(ids, longBefore, "more than 10 seconds earlier"));
    }

    /// Finds an ID that's smaller than one that precedes it, in one pass, because there are
    /// thousands.
    ///
    /// @param ids in the order in which they ended
    private static Optional<RuleViolation> smaller(
            List<CompletedRequest> ids, BiPredicate<CompletedRequest, CompletedRequest> precedes, String when) {
        int preceding = 0;
        CompletedRequest largest = null;
        for (CompletedRequest each : ids.stream()
                .sorted(Comparator.comparingInt(CompletedRequest::startPosition))
                .toList()) {
            for (; precedes.test(ids.get(preceding), each); preceding++) {
                if (largest == null || number(ids.get(preceding)) > number(largest)) {
                    largest = ids.get(preceding);
                }
            }
            if (largest != null && number(each) < number(largest)) {
                String who = largest.server().equals(each.server()) ? "it" : largest.server();
                return RuleViolation.in(largest, each)
                        .because(
                                "%s returns %d, but %s returned the larger ID %d %s.",
                                each.server(), number(each), who, number(largest), when);
            }
        }
        return Optional.empty();
    }

    private static long number(CompletedRequest answer) {
        return (Long) Objects.requireNonNull(answer.result());
    }

    /// Every 100 ms, eight clients ask the same server.
    @Override
    public List<Measurement> measurements() {
        var load = new WorkloadAndFaultBuilder();
        for (int i = 0; i < 160; i++) {
            load.request(100 + i / 8 * 100, 1 + i % 8, "n1", UniqueIdsStoryGenerator.NEW_ID);
        }
        return List.of(Measurement.responseTime(load.build(UniqueIdsStoryGenerator.SERVERS)));
    }
}
