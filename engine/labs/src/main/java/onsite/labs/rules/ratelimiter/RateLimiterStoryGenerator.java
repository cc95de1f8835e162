package onsite.labs.rules.ratelimiter;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates one story (test scenario) for [RateLimiterRules]: users who test the limit in bursts, steadily, or at a
/// window boundary.
final class RateLimiterStoryGenerator {
    private static final String ANN = "Ann";

    /// A crowd's clients wait for their replies, so that a slow program isn't overloaded.
    private static final int CROWD_CLIENTS = 16;

    private final StoryRandom random;
    private final int stage;
    private final List<String> servers;
    private final WorkloadAndFaultBuilder story = new WorkloadAndFaultBuilder();
    private int at;

    RateLimiterStoryGenerator(StoryRandom random, int stage) {
        this.random = random;
        this.stage = stage;
        this.servers = Story.names(stage == 1 ? 1 : 3);
        this.at = 10 + random.nextInt(1_000);
    }

    Story calm(int size) {
        for (int left = 1 + size / 6; left > 0; left--) {
            traffic();
            at += random.logUniform(20, 2_500);
        }
        return story();
    }

    Story aimed() {
        switch (random.nextInt(stage == 3 ? 7 : 4)) {
            case 0 -> {
                return calm(random.nextInt(12));
            }
            case 1, 2 -> badLinks();
            case 3 -> stragglers();
            default -> partition();
        }
        return story();
    }

    /// Inserts `count` requests, from as many users or from one, between two volleys in the same second.
    Story withCrowd(Story base, int from, int count) {
        at = from;
        String busy = random.pick(servers);
        Supplier<String> where = random.nextBoolean() ? () -> busy : anyServers();
        volley(where, 11);
        String user = random.pick(List.of(ANN, "Ben", "", "", ""));
        int millis = random.logUniform(100, 900);
        for (int i = 0; i < count; i++) {
            String name = user.isEmpty() ? "User" + i : user;
            story.request(at + i * millis / count, 12 + i % CROWD_CLIENTS, busy, RateLimiterRules.ALLOW, name);
        }
        at = from + 950;
        volley(where, 11);
        int clients =
                base.requests().stream().mapToInt(ClientRequest::client).max().orElse(0);
        story.replaceRequests(it -> it.by(clients + it.client()));
        return base.withBurst(from, at - from, story.requests());
    }

    /// Returns a story in which a user is at the limit on every server just before and after this time.
    ///
    /// @param split whether a server is cut off from the start
    Story around(int time, boolean split) {
        for (int offset : List.of(10 - time, -1_100, -300, 100, 600)) {
            at = time + offset;
            servers.forEach(server -> volley(() -> server, offset < -1_000 ? 1 : 10));
        }
        if (split) {
            story.cutOff(100, at + 100, random.pick(servers));
        }
        return story();
    }

    /// Returns the benchmark workload: nine requests a second, half of them on n1.
    Story load() {
        for (int i = 0; i < 100; i++) {
            at += 110;
            ask(ANN, servers.get(Math.max(0, i % 4 - 1) % servers.size()));
        }
        return story.build(servers.size());
    }

    private void badLinks() {
        int from = at;
        traffic();
        steady(ANN, anyServers(), 1_500);
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            int sender = random.nextInt(3);
            int start = random.nextBoolean() ? from : random.nextInt(from, at);
            var fault = Fault.of(
                    random.pick(List.of(Kind.LOST, Kind.LATE, Kind.TWICE)),
                    start,
                    start + random.logUniform(50, 3_000),
                    random.logUniform(20, Fault.DELAY_MAX),
                    servers.get(sender),
                    servers.get((sender + 1 + random.nextInt(2)) % 3));
            if (story.faults().stream().noneMatch(it -> it.servers().equals(fault.servers()))) {
                story.add(fault.kind() == Kind.LOST ? fault.with(0, 0) : fault);
            }
        }
    }

    /// Two bursts use up two seconds. Messages about requests in the first are delayed until it's over.
    private void stragglers() {
        int first = at;
        volley(anyServers(), 10);
        int over = at + 1_020;
        at = first + 1_000 - random.logUniform(20, 900);
        int sent = at;
        String slow = random.pick(servers);
        volley(() -> slow, random.logUniform(1, 11));
        int by = over - sent + random.logUniform(1, 600);
        for (String other : servers) {
            if (!other.equals(slow)) {
                story.delay(sent, at + 2, by, slow, other);
            }
        }
        at = Math.max(at + 1_010, at + by + 20);
        volley(anyServers(), 10);
    }

    /// Adds a partition, with traffic as it begins, once it has settled, and as it ends.
    private void partition() {
        if (random.nextBoolean()) {
            burst(ANN, anyServers(), random.nextInt(4, 12));
        }
        int from = at + random.logUniform(1, 300);
        if (random.nextBoolean()) {
            steady(ANN, () -> random.pick(servers), 1_600);
        }
        at = from + RateLimiterRules.SETTLING + 10 + random.nextInt(500);
        String user = random.pick(List.of(ANN, ANN, "Ben"));
        servers.forEach(server -> burst(user, () -> server, random.nextInt(3, 9)));
        if (random.oneIn(3)) {
            steady(user, anyServers(), 1_500);
        }
        int until = at + random.nextInt(1, 600);
        int alone = random.nextInt(3);
        story.cutOff(from, until, servers.get(alone));
        if (random.oneIn(4)) {
            story.cutOff(from, until, servers.get((alone + 1) % 3));
        }
        at = until + random.logUniform(1, 400);
        burst(user, anyServers(), 10);
    }

    private void traffic() {
        Supplier<String> where = anyServers();
        switch (random.nextInt(6)) {
            case 0 -> burst(ANN, where, random.nextInt(9, 24));
            case 1 -> steady(ANN, where, random.nextInt(1_500, 3_000));
            case 2 -> { // a window that starts with the first request
                ask(ANN, where.get());
                at += random.nextInt(700, 980);
                burst(ANN, where, 10);
                steady(ANN, where, 600);
            }
            case 3 -> { // a window that's a little short
                int first = at;
                burst(ANN, where, 11);
                at = Math.max(at, first + 1_000 - random.logUniform(1, 100));
                burst(ANN, where, 11);
            }
            case 4 -> { // a window that's too long
                burst(ANN, where, 11);
                at += 1_200 + random.logUniform(3, 40);
                burst(ANN, where, 11);
            }
            default -> { // others in between
                int first = at;
                burst(ANN, where, 10);
                at = first;
                burst(random.nextBoolean() ? "Ben" : ANN + "a", where, random.nextInt(1, 12));
                for (int i = random.oneIn(8) ? 40 : 0; i > 0; i--) {
                    ask("User" + i, where.get());
                }
                burst(ANN, where, 6);
            }
        }
    }

    private Supplier<String> anyServers() {
        String one = random.pick(servers);
        return random.oneIn(3) ? () -> one : () -> random.pick(servers);
    }

    private void burst(String user, Supplier<String> where, int count) {
        int gap = random.logUniform(1, 40);
        for (int i = 0; i < count; i++) {
            at += random.nextInt(gap);
            ask(user, where.get());
        }
    }

    private void volley(Supplier<String> where, int count) {
        for (int i = 0; i < count; i++) {
            at += random.nextInt(2);
            ask(ANN, where.get());
        }
    }

    private void steady(String user, Supplier<String> where, int milliseconds) {
        int gap = random.nextInt(40, 110);
        for (int left = milliseconds / gap; left > 0; left--) {
            at += gap;
            ask(user, where.get());
        }
    }

    private void ask(String user, String server) {
        story.request(at, server, RateLimiterRules.ALLOW, user);
    }

    private Story story() {
        Supplier<String> where = anyServers();
        List<ClientRequest> last = IntStream.range(0, stage == 1 ? 0 : 11)
                .mapToObj(i -> ClientRequest.of(20 * i, 1 + i, where.get(), RateLimiterRules.ALLOW, ANN))
                .toList();
        story.sortRequests();
        return story.build(servers.size(), random.storySeed(), last);
    }
}
