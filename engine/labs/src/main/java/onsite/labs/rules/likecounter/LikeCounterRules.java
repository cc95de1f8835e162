package onsite.labs.rules.likecounter;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.text.HumanFormat;
import onsite.labs.rules.toolkit.ConsistencyChecks;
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

/// The replicated counter lab: clients like a video, and read its like count.
public record LikeCounterRules(int stage) implements LabRules {
    private static final String LIKE = "like";
    private static final String TOTAL = "total";

    /// Even a server that sends one like at a time can catch up with this many in 1.5 seconds.
    private static final int BACKLOG_MAX = 64;

    private static final int BURST_MAX = 300;

    private boolean isExact() {
        return stage == 3;
    }

    private int servers() {
        return isExact() ? 5 : 3;
    }

    @Override
    public Story story(StoryRandom random, int size) {
        var story = new WorkloadAndFaultBuilder();
        int at = 10;
        for (int i = 0; i < size; i++) {
            at += random.pause();
            String server = random.server(servers());
            story.request(at, 1 + random.nextInt(3), server, random.nextBoolean() ? LIKE : TOTAL);
        }
        String one = random.server(servers());
        if (random.oneIn(16)) { // counts with two digits, and likes in the same millisecond
            for (int i = 0; i < 12; i++) {
                story.request(at + 40 * (i / 2), 1 + i % 2, one, LIKE);
            }
        } else if (size > 10 && random.oneIn(4)) { // longer than anybody retries
            int until = at + 2_000 + random.nextInt(6_000);
            story.cutOff(1, until, one);
            story.request(until, 1, one, TOTAL);
        }
        return story.build(servers(), random.storySeed(), ClientRequest.toEach(servers(), 4, TOTAL));
    }

    @Override
    public List<ClientRequest> repeats(ClientRequest first) {
        return first.is(LIKE) ? List.of(first, first.calling(TOTAL)) : List.of();
    }

    /// One server gets the likes, in half of the stories while it loses what it sends to another, or their answers. It
    /// may also restart after each.
    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        List<String> two = random.shuffled(Story.names(servers())).subList(0, 2);
        var like = ClientRequest.of(at, 9, random.pick(two), LIKE);
        int end = at + 50 * count;
        Story longer = story.withBurst(
                at,
                end - at,
                IntStream.range(0, count).mapToObj(it -> like.at(at + 50 * it)).toList());
        var requests = new ArrayList<>(longer.requests());
        var faults = new ArrayList<>(longer.faults());
        if (random.nextBoolean()) {
            faults.add(new Fault(Fault.Kind.LOST, at, end, two, 0, 0));
        } else if (stage > 1 && count <= BACKLOG_MAX && random.nextBoolean()) {
            IntStream.range(0, count)
                    .forEach(it -> faults.add(Fault.crash(at + 50 * it + 38, at + 50 * it + 39, like.server())));
        }
        if (count > BACKLOG_MAX) {
            // With a sync for each like, a longer backlog would block a server. Without, it only needs more time.
            if (count > BURST_MAX || (stage > 1 && faults.stream().anyMatch(it -> it.overlaps(at, end)))) {
                return Optional.empty();
            }
            int calm = faults.stream()
                    .mapToInt(Fault::until)
                    .filter(it -> it != Fault.FOREVER)
                    .reduce(end, Math::max);
            requests.add(like.calling(TOTAL).at(calm + 25 * count));
        }
        return Optional.of(longer.with(requests, faults));
    }

    /// All servers crash right after the like that may fill a block or a log, or after the next one.
    @Override
    public List<Probe> beyond(int limit) {
        if (stage == 1 || limit > BURST_MAX) {
            return List.of();
        }
        var load = new WorkloadAndFaultBuilder();
        IntStream.rangeClosed(1, limit + 2).forEach(it -> load.request(100 * it, 1, "n1", LIKE));
        Story story = load.build(servers(), 1, ClientRequest.toEach(servers(), 4, TOTAL));
        return Stream.of(limit, limit + 1)
                .map(it -> new Probe(story, Set.of(Probe.address(1, it)), true))
                .toList();
    }

    @Override
    public LabSettings settings() {
        return LabSettings.of(stage == 1 ? 600 : 1_500, stage == 1 ? Fault.NETWORK : Fault.NETWORK_AND_SERVERS)
                .maySpreadRequests()
                .build();
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        return wrongTotal(run)
                .or(() -> ConsistencyChecks.available(run, isExact() ? 3 : 1))
                .or(() -> isExact() ? backward(run).or(() -> outOfOrder(run)) : Optional.empty());
    }

    /// Checks that no total exceeds the likes sent, and that every server eventually counts every confirmed like.
    private Optional<RuleViolation> wrongTotal(SimulatedRun run) {
        for (CompletedRequest read : run.answers(it -> it.is(TOTAL) && it.isOk())) {
            if (!(read.result() instanceof Long total) || total < 0) {
                return RuleViolation.in(read)
                        .because("%s returns %s as the number of likes.", read.server(), read.resultText());
            }
            List<CompletedRequest> likes = run.answers(it -> it.is(LIKE) && !it.isRefused() && !read.before(it));
            long confirmed = likes.stream().filter(CompletedRequest::isOk).count();
            if (total > likes.size() || (read.last() && total < confirmed)) {
                String known = total > likes.size()
                        ? "Clients sent " + HumanFormat.count(likes.size(), "like")
                        : "Your servers confirmed " + HumanFormat.count(confirmed, "like");
                return RuleViolation.in(read).because("%s, but %s counts %d.", known, read.server(), total);
            }
        }
        return isExact() ? Optional.empty() : disagreement(run);
    }

    /// Checks convergence: an unanswered like may count or not, but all servers must agree in the end.
    private static Optional<RuleViolation> disagreement(SimulatedRun run) {
        List<CompletedRequest> last = run.answers(it -> it.last() && it.isOk());
        for (CompletedRequest other : last) {
            CompletedRequest first = last.getFirst();
            if (!Objects.equals(first.result(), other.result())) {
                return RuleViolation.in(first, other)
                        .because(
                                "In the end, %s counts %s, but %s counts %s.",
                                first.server(), first.result(), other.server(), other.result());
            }
        }
        return Optional.empty();
    }

    /// Finds a total that decreases: the most common linearizability violation, so it gets its own message.
    private static Optional<RuleViolation> backward(SimulatedRun run) {
        List<CompletedRequest> reads = run.answers(it -> it.is(TOTAL) && it.isOk());
        for (CompletedRequest later : reads) {
            for (CompletedRequest earlier : reads) {
                if (earlier.before(later)
                        && earlier.result() instanceof Long high
                        && later.result() instanceof Long low
                        && low < high) {
                    return RuleViolation.in(earlier, later)
                            .because(
                                    "The total goes backward: %s returns %d, and then %s returns %d.",
                                    earlier.server(), high, later.server(), low);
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
        var load = new WorkloadAndFaultBuilder();
        for (int i = 0; i < 100; i++) {
            load.request(10 + 20 * i, "n" + (1 + i % servers()), i % 2 == 0 ? LIKE : TOTAL);
        }
        Story story = load.build(servers());
        return List.of(Measurement.messagesPerRequest(story), Measurement.responseTime(story));
    }
}
