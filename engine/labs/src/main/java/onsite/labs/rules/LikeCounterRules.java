package onsite.labs.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import onsite.labs.world.Answer;
import onsite.labs.world.Chaos;
import onsite.labs.world.Fault;
import onsite.labs.world.Measurement;
import onsite.labs.world.Mistake;
import onsite.labs.world.Request;
import onsite.labs.world.Rules;
import onsite.labs.world.Run;
import onsite.labs.world.Story;
import onsite.labs.world.Values;

/// The replicated counter lab: clients like a video, and read its like count.
record LikeCounterRules(int stage) implements Rules {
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
        var requests = new ArrayList<Request>();
        int at = 10;
        for (int i = 0; i < size; i++) {
            at += Requests.pause(random);
            String server = Requests.anyServer(random, servers());
            requests.add(Request.of(at, 1 + random.nextInt(3), server, random.nextBoolean() ? LIKE : TOTAL));
        }
        String one = Requests.anyServer(random, servers());
        var faults = new ArrayList<Fault>();
        if (random.nextInt(16) == 0) { // counts with two digits, and likes in the same millisecond
            for (int i = 0; i < 12; i++) {
                requests.add(Request.of(at + 40 * (i / 2), 1 + i % 2, one, LIKE));
            }
        } else if (size > 10 && random.nextInt(4) == 0) { // longer than anybody retries
            int until = at + 2_000 + random.nextInt(6_000);
            faults.add(Fault.of(Fault.Kind.CUT, 1, until, 0, one));
            requests.add(Request.of(until, 1, one, TOTAL));
        }
        return new Story(servers(), Requests.seed(random), requests, faults, Requests.toEach(servers(), 4, TOTAL));
    }

    @Override
    public Set<Fault.Kind> faults() {
        return stage == 1 ? Chaos.NETWORK : Chaos.NETWORK_AND_SERVERS;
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
    public Optional<Mistake> wrong(Run run) {
        return wrongTotal(run)
                .or(() -> Checks.available(run, isExact() ? 3 : 1))
                .or(() -> isExact() ? backward(run).or(() -> outOfOrder(run)) : Optional.empty());
    }

    /// Checks that no total exceeds the likes sent, and that every server eventually counts every confirmed like.
    private Optional<Mistake> wrongTotal(Run run) {
        for (Answer read : run.answers()) {
            if (!read.is(TOTAL) || !read.isOk()) {
                continue;
            }
            if (!(read.result() instanceof Long total) || total < 0) {
                return Optional.of(Mistake.in(
                        read,
                        "%s returns %s as the number of likes.".formatted(read.server(), Values.text(read.result()))));
            }
            List<Answer> likes = run.answers().stream()
                    .filter(it -> it.is(LIKE) && it.outcome() != Answer.Outcome.REFUSED)
                    .filter(it -> !read.before(it))
                    .toList();
            long confirmed = likes.stream().filter(Answer::isOk).count();
            if (total > likes.size() || (read.last() && total < confirmed)) {
                String known = total > likes.size()
                        ? "Clients sent " + Checks.count(likes.size(), "like")
                        : "Your servers confirmed " + Checks.count(confirmed, "like");
                return Optional.of(Mistake.in(read, "%s, but %s counts %d.".formatted(known, read.server(), total)));
            }
        }
        return disagreement(run);
    }

    /// Checks convergence: an unanswered like may count or not, but all servers must agree in the end.
    private Optional<Mistake> disagreement(Run run) {
        List<Answer> last =
                run.answers().stream().filter(it -> it.last() && it.isOk()).toList();
        return last.stream()
                .filter(it -> !isExact()
                        && !Values.json(it.result())
                                .equals(Values.json(last.getFirst().result())))
                .findFirst()
                .map(other -> Mistake.in(
                        List.of(last.getFirst(), other),
                        "In the end, %s counts %s, but %s counts %s."
                                .formatted(
                                        last.getFirst().server(),
                                        last.getFirst().result(),
                                        other.server(),
                                        other.result())));
    }

    /// Finds a total that decreases: the most common linearizability violation, so it gets its own message.
    private static Optional<Mistake> backward(Run run) {
        List<Answer> reads =
                run.answers().stream().filter(it -> it.is(TOTAL) && it.isOk()).toList();
        for (Answer later : reads) {
            for (Answer earlier : reads) {
                if (earlier.before(later)
                        && earlier.result() instanceof Long high
                        && later.result() instanceof Long low
                        && low < high) {
                    return Optional.of(Mistake.in(
                            List.of(earlier, later),
                            "The total goes backward: %s returns %d, and then %s returns %d."
                                    .formatted(earlier.server(), high, later.server(), low)));
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<Mistake> outOfOrder(Run run) {
        return Checks.linearizable(
                run,
                run.answers(),
                "counter",
                answer -> answer.is(LIKE)
                        ? Checks.operation(answer, "increment", "", null, null)
                        : Checks.operation(answer, "read", "", null, answer.result()));
    }

    @Override
    public List<Measurement> measurements() {
        var requests = new ArrayList<Request>();
        for (int i = 0; i < 100; i++) {
            requests.add(Request.of(10 + 20 * i, 1 + i, "n" + (1 + i % servers()), i % 2 == 0 ? LIKE : TOTAL));
        }
        var story = new Story(servers(), 1, requests, List.of(), List.of());
        return List.of(Measurements.messagesPerRequest(story), Measurements.responseTime(story));
    }
}
