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
import onsite.labs.world.Answer;
import onsite.labs.world.Fault;
import onsite.labs.world.Measurement;
import onsite.labs.world.Mistake;
import onsite.labs.world.Request;
import onsite.labs.world.Rules;
import onsite.labs.world.Run;
import onsite.labs.world.Story;
import onsite.labs.world.Values;

/// The unique IDs lab: no ID may repeat, and from stage 2 on, IDs sort by time.
record UniqueIdsRules(int stage) implements Rules {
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
        return new UniqueIdsStories(random, isSorted()).story(size);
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
                    <= UniqueIdsStories.BEHIND_MAX;
        }
        return fault.kind() != Fault.Kind.CRASH || alike.count() <= CRASHES_MAX;
    }

    @Override
    public int stories() {
        return 1_200;
    }

    @Override
    public int recovery() {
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
    public Optional<Mistake> wrong(Run run) {
        List<Answer> ids = run.answers().stream().filter(Answer::isOk).toList();
        return ids.stream()
                .flatMap(it -> malformed(it).stream())
                .findFirst()
                .or(() -> repeated(ids))
                .or(() -> borrowed(ids))
                .or(() -> closed(run))
                .or(() -> isSorted() ? unsorted(run, ids) : Optional.empty());
    }

    private Optional<Mistake> malformed(Answer answer) {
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
        return Optional.of(Mistake.in(
                answer, "%s returns the ID %s, which %s.".formatted(answer.server(), Values.text(id), flaw)));
    }

    private static Optional<Mistake> repeated(List<Answer> ids) {
        Map<String, Answer> seen = new HashMap<>();
        for (Answer each : ids) {
            Answer first = seen.putIfAbsent(String.valueOf(each.result()), each);
            if (first != null) {
                String id = Values.text(each.result());
                return Optional.of(Mistake.in(
                        List.of(first, each),
                        first.server().equals(each.server())
                                ? "%s returns the ID %s twice.".formatted(each.server(), id)
                                : "%s and %s both return the ID %s.".formatted(first.server(), each.server(), id)));
            }
        }
        return Optional.empty();
    }

    /// Finds IDs built from the client's address, which is unique in a simulation, but not in reality.
    private static Optional<Mistake> borrowed(List<Answer> ids) {
        if (!ids.stream().allMatch(it -> it.result() instanceof String id && id.contains(it.address()))
                || ids.stream().map(it -> it.request().client()).distinct().count() < ADDRESSES) {
            return Optional.empty();
        }
        Answer last = ids.getLast();
        return Optional.of(Mistake.in(
                last,
                "%s builds the ID %s from the client's address, which real clients reuse."
                        .formatted(last.server(), Values.text(last.result()))));
    }

    /// Checks availability. Only a crash excuses a missing response.
    private static Optional<Mistake> closed(Run run) {
        return run.answers().stream()
                .filter(it -> !it.isOk())
                .filter(it -> run.faults().stream()
                        .noneMatch(
                                fault -> fault.hits(Fault.Kind.CRASH, it.server()) && Checks.matters(run, fault, it)))
                .findFirst()
                .map(it -> Mistake.in(
                        it,
                        "%s is up, but client %d gets no ID from it."
                                .formatted(it.server(), it.request().client())));
    }

    private static Optional<Mistake> unsorted(Run run, List<Answer> ids) {
        for (String server : run.servers()) {
            List<Answer> own =
                    ids.stream().filter(it -> it.server().equals(server)).toList();
            Optional<Mistake> found = smaller(own, Answer::before, "before");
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
    private static Optional<Mistake> smaller(List<Answer> ids, BiPredicate<Answer, Answer> precedes, String when) {
        int preceding = 0;
        Answer largest = null;
        for (Answer each : ids.stream()
                .sorted(Comparator.comparingInt(Answer::startPosition))
                .toList()) {
            for (; precedes.test(ids.get(preceding), each); preceding++) {
                if (largest == null || number(ids.get(preceding)) > number(largest)) {
                    largest = ids.get(preceding);
                }
            }
            if (largest != null && number(each) < number(largest)) {
                String who = largest.server().equals(each.server()) ? "it" : largest.server();
                return Optional.of(Mistake.in(
                        List.of(largest, each),
                        "%s returns %d, but %s returned the larger ID %d %s."
                                .formatted(each.server(), number(each), who, number(largest), when)));
            }
        }
        return Optional.empty();
    }

    private static long number(Answer answer) {
        return (Long) Objects.requireNonNull(answer.result());
    }

    /// Every 100 ms, eight clients ask the same server.
    @Override
    public List<Measurement> measurements() {
        var requests = new ArrayList<Request>();
        for (int i = 0; i < 160; i++) {
            requests.add(Request.of(100 + i / 8 * 100, 1 + i % 8, "n1", UniqueIdsStories.NEW_ID));
        }
        return List.of(
                Measurements.responseTime(new Story(UniqueIdsStories.SERVERS, 1, requests, List.of(), List.of())));
    }
}
