package onsite.labs.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.JsonValues;
import onsite.labs.world.LabRules;
import onsite.labs.world.Measurement;
import onsite.labs.world.RandomFaultInjector;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;

/// The replicated counter lab: clients like a video, and read its like count.
record LikeCounterRules(int stage) implements LabRules {
    private static final String LIKE = "like";
    private static final String TOTAL = "total";

    private boolean isExact() {
        return stage == 3;
    }

    private int servers() {
        return isExact() ? 5 : 3;
    }

    @Override
    public Story story(Random random, int size) {
        var requests = new ArrayList<ClientRequest>();
        int at = 10;
        for (int i = 0; i < size; i++) {
            at += RandomRequests.pause(random);
            String server = RandomRequests.anyServer(random, servers());
            requests.add(ClientRequest.of(at, 1 + random.nextInt(3), server, random.nextBoolean() ? LIKE : TOTAL));
        }
        String one = RandomRequests.anyServer(random, servers());
        var faults = new ArrayList<Fault>();
        if (random.nextInt(16) == 0) { // counts with two digits, and likes in the same millisecond
            for (int i = 0; i < 12; i++) {
                requests.add(ClientRequest.of(at + 40 * (i / 2), 1 + i % 2, one, LIKE));
            }
        } else if (size > 10 && random.nextInt(4) == 0) { // longer than anybody retries
            int until = at + 2_000 + random.nextInt(6_000);
            faults.add(Fault.of(Fault.Kind.CUT, 1, until, 0, one));
            requests.add(ClientRequest.of(until, 1, one, TOTAL));
        }
        return new Story(
                servers(), RandomRequests.seed(random), requests, faults, RandomRequests.toEach(servers(), 4, TOTAL));
    }

    @Override
    public Set<Fault.Kind> faults() {
        return stage == 1 ? RandomFaultInjector.NETWORK : RandomFaultInjector.NETWORK_AND_SERVERS;
    }

    @Override
    public int stories() {
        return stage == 1 ? 600 : 1_500;
    }

    @Override
    public boolean clientsTryOthers() {
        return false;
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        return wrongTotal(run)
                .or(() -> ConsistencyChecks.available(run, isExact() ? 3 : 1))
                .or(() -> isExact() ? backward(run).or(() -> outOfOrder(run)) : Optional.empty());
    }

    /// Checks that no total exceeds the likes sent, and that every server eventually counts every confirmed like.
    private Optional<RuleViolation> wrongTotal(SimulatedRun run) {
        for (CompletedRequest read : run.answers()) {
            if (!read.is(TOTAL) || !read.isOk()) {
                continue;
            }
            if (!(read.result() instanceof Long total) || total < 0) {
                return Optional.of(RuleViolation.in(
                        read,
                        "%s returns %s as the number of likes."
                                .formatted(read.server(), JsonValues.text(read.result()))));
            }
            List<CompletedRequest> likes = run.answers().stream()
                    .filter(it -> it.is(LIKE) && it.outcome() != CompletedRequest.Outcome.REFUSED)
                    .filter(it -> !read.before(it))
                    .toList();
            long confirmed = likes.stream().filter(CompletedRequest::isOk).count();
            if (total > likes.size() || (read.last() && total < confirmed)) {
                String known = total > likes.size()
                        ? "Clients sent " + ConsistencyChecks.count(likes.size(), "like")
                        : "Your servers confirmed " + ConsistencyChecks.count(confirmed, "like");
                return Optional.of(
                        RuleViolation.in(read, "%s, but %s counts %d.".formatted(known, read.server(), total)));
            }
        }
        return disagreement(run);
    }

    /// Checks convergence: an unanswered like may count or not, but all servers must agree in the end.
    private Optional<RuleViolation> disagreement(SimulatedRun run) {
        List<CompletedRequest> last =
                run.answers().stream().filter(it -> it.last() && it.isOk()).toList();
        return last.stream()
                .filter(it -> !isExact()
                        && !JsonValues.json(it.result())
                                .equals(JsonValues.json(last.getFirst().result())))
                .findFirst()
                .map(other -> RuleViolation.in(
                        List.of(last.getFirst(), other),
                        "In the end, %s counts %s, but %s counts %s."
                                .formatted(
                                        last.getFirst().server(),
                                        last.getFirst().result(),
                                        other.server(),
                                        other.result())));
    }

    /// Finds a total that decreases: the most common linearizability violation, so it gets its own message.
    private static Optional<RuleViolation> backward(SimulatedRun run) {
        List<CompletedRequest> reads =
                run.answers().stream().filter(it -> it.is(TOTAL) && it.isOk()).toList();
        for (CompletedRequest later : reads) {
            for (CompletedRequest earlier : reads) {
                if (earlier.before(later)
                        && earlier.result() instanceof Long high
                        && later.result() instanceof Long low
                        && low < high) {
                    return Optional.of(RuleViolation.in(
                            List.of(earlier, later),
                            "The total goes backward: %s returns %d, and then %s returns %d."
                                    .formatted(earlier.server(), high, later.server(), low)));
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<RuleViolation> outOfOrder(SimulatedRun run) {
        return ConsistencyChecks.linearizable(
                run,
                run.answers(),
                "counter",
                answer -> answer.is(LIKE)
                        ? ConsistencyChecks.operation(answer, "increment", "", null, null)
                        : ConsistencyChecks.operation(answer, "read", "", null, answer.result()));
    }

    @Override
    public List<Measurement> measurements() {
        var requests = new ArrayList<ClientRequest>();
        for (int i = 0; i < 100; i++) {
            requests.add(ClientRequest.of(10 + 20 * i, 1 + i, "n" + (1 + i % servers()), i % 2 == 0 ? LIKE : TOTAL));
        }
        var story = new Story(servers(), 1, requests, List.of(), List.of());
        return List.of(StandardMeasurements.messagesPerRequest(story), StandardMeasurements.responseTime(story));
    }
}
