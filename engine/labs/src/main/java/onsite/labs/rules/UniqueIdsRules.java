package onsite.labs.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.JsonValues;
import onsite.labs.world.LabRules;
import onsite.labs.world.Measurement;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;

/// The unique IDs lab: no ID may repeat, and from stage 2 on, IDs sort by time.
record UniqueIdsRules(int stage) implements LabRules {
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
    public Story story(Random random, int size) {
        return new UniqueIdsStoryGenerator(random, isSorted()).story(size);
    }

    @Override
    public Set<Fault.Kind> faults() {
        return isSorted() ? Set.of(Fault.Kind.CRASH, Fault.Kind.CLOCK) : Set.of(Fault.Kind.CRASH);
    }

    @Override
    public boolean isFair(Story story) {
        return !isSorted() || story.faults().stream().allMatch(it -> isWithinBounds(it, story));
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
    public int stories() {
        return 1_200;
    }

    @Override
    public int recoveryMillis() {
        return ROUGHLY + 1;
    }

    @Override
    public boolean clientsTryOthers() {
        return false;
    }

    @Override
    public boolean maySpreadRequests() {
        return false;
    }

    /// In March 2027, two seconds before the lowest 32 bits of the time wrap around.
    @Override
    public long epoch() {
        return (420L << 32) - 2_000;
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        List<CompletedRequest> ids =
                run.answers().stream().filter(CompletedRequest::isOk).toList();
        return ids.stream()
                .flatMap(it -> malformed(it).stream())
                .findFirst()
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
        String flaw = id instanceof Long number
                ? (number < 0
                        ? "is negative"
                        : "needs " + (Long.SIZE - Long.numberOfLeadingZeros(number)) + " bits instead of 53")
                : (isSorted() ? "isn't an integer" : "is neither a string nor an integer");
        return Optional.of(RuleViolation.in(
                answer, "%s returns the ID %s, which %s.".formatted(answer.server(), JsonValues.text(id), flaw)));
    }

    private static Optional<RuleViolation> repeated(List<CompletedRequest> ids) {
        Map<String, CompletedRequest> seen = new HashMap<>();
        for (CompletedRequest each : ids) {
            CompletedRequest first = seen.putIfAbsent(String.valueOf(each.result()), each);
            if (first != null) {
                String id = JsonValues.text(each.result());
                return Optional.of(RuleViolation.in(
                        List.of(first, each),
                        first.server().equals(each.server())
                                ? "%s returns the ID %s twice.".formatted(each.server(), id)
                                : "%s and %s both return the ID %s.".formatted(first.server(), each.server(), id)));
            }
        }
        return Optional.empty();
    }

    /// Finds IDs built from the client's address, which is unique in a simulation, but not in reality.
    private static Optional<RuleViolation> borrowed(List<CompletedRequest> ids) {
        if (!ids.stream().allMatch(it -> it.result() instanceof String id && id.contains(it.address()))
                || ids.stream().map(it -> it.request().client()).distinct().count() < ADDRESSES) {
            return Optional.empty();
        }
        CompletedRequest last = ids.getLast();
        return Optional.of(RuleViolation.in(
                last,
                "%s builds the ID %s from the client's address, which real clients reuse."
                        .formatted(last.server(), JsonValues.text(last.result()))));
    }

    /// Checks availability. Only a crash excuses a missing response.
    private static Optional<RuleViolation> closed(SimulatedRun run) {
        return run.answers().stream()
                .filter(it -> !it.isOk())
                .filter(it -> run.faults().stream()
                        .noneMatch(fault ->
                                fault.hits(Fault.Kind.CRASH, it.server()) && ConsistencyChecks.matters(run, fault, it)))
                .findFirst()
                .map(it -> RuleViolation.in(
                        it,
                        "%s is up, but client %d gets no ID from it."
                                .formatted(it.server(), it.request().client())));
    }

    private static Optional<RuleViolation> unsorted(SimulatedRun run, List<CompletedRequest> ids) {
        for (String server : run.servers()) {
            List<CompletedRequest> own =
                    ids.stream().filter(it -> it.server().equals(server)).toList();
            Optional<RuleViolation> found = smaller(own, CompletedRequest::before, "before");
            if (found.isPresent()) {
                return found;
            }
        }
        return smaller(ids, (first, second) -> second.start() - first.end() > ROUGHLY, "more than 10 seconds earlier");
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
                return Optional.of(RuleViolation.in(
                        List.of(largest, each),
                        "%s returns %d, but %s returned the larger ID %d %s."
                                .formatted(each.server(), number(each), who, number(largest), when)));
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
        var requests = new ArrayList<ClientRequest>();
        for (int i = 0; i < 160; i++) {
            requests.add(ClientRequest.of(100 + i / 8 * 100, 1 + i % 8, "n1", UniqueIdsStoryGenerator.NEW_ID));
        }
        return List.of(StandardMeasurements.responseTime(
                new Story(UniqueIdsStoryGenerator.SERVERS, 1, requests, List.of(), List.of())));
    }
}
