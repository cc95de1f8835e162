package onsite.labs.rules.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.labs.rules.raft.RaftRequestGenerator.RequestTemplate;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.Fault;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Inserts many elections, entries, keys, users or appends into a Raft story. They come from one client, so that no
/// queue builds up at a slow leader.
final class RaftBurstGenerator {
    private static final int COUNT_MAX = 260;
    private static final int CLIENT = 99;

    /// In the order of the stages that allow them.
    private enum Many {
        ELECTIONS,
        VALUES,
        KEYS,
        USERS,
        APPENDS
    }

    private RaftBurstGenerator() {}

    static Optional<Story> insert(int stage, Story story, int at, int count, StoryRandom random) {
        int kinds = stage < RaftRules.STORE ? 1 : stage < RaftRules.APPENDS ? 3 : 5;
        Many many = Many.values()[random.nextInt(kinds)];
        int gap = many == Many.ELECTIONS ? 250 : 40;
        if (count > COUNT_MAX || count * gap > Fault.VERY_LONG_MILLIS / 2) {
            return Optional.empty();
        }
        List<String> servers = random.shuffled(Story.names(RaftRules.SERVERS));
        var burst = new WorkloadAndFaultBuilder();
        int end = at + 500 + gap * count;
        for (int i = 0; i <= count; i++) {
            burst.add(request(many, i).request(at + gap * i, CLIENT, servers.getLast()));
        }
        List<String> behind = servers.subList(0, random.nextInt(many == Many.ELECTIONS ? 4 : 3));
        behind.forEach(it -> burst.cutOff(at, end + 100, it));
        if (stage >= RaftRules.SNAPSHOTS && random.nextBoolean()) {
            servers.forEach(it -> burst.add(RaftRequestGenerator.COMPACTION.request(end, CLIENT, it)));
        }
        if (stage >= RaftRules.RESTARTS && random.nextBoolean()) {
            servers.forEach(it -> burst.crash(end + 150, end + 160, it));
        }
        Story longer = story.withBurst(at, end + 200 - at, burst.requests());
        burst.addAll(longer.faults());
        var last =
                new ArrayList<>(story.last().isEmpty() ? new RaftRequestGenerator(stage, random).last() : story.last());
        for (int i : many.compareTo(Many.KEYS) < 0 ? List.<Integer>of() : List.of(0, count / 2, count)) {
            if (many != Many.KEYS) {
                last.add(request(many, i).request(0, CLIENT, servers.getFirst()));
            }
            last.add(RaftRequestGenerator.get("b" + i).request(0, CLIENT, servers.getFirst()));
        }
        return Optional.of(new Story(story.servers(), story.seed(), longer.requests(), burst.faults(), last));
    }

    /// User `u1` with number 11 and `u11` with number 1 look alike without a separator.
    private static RequestTemplate request(Many many, int i) {
        return switch (many) {
            case ELECTIONS -> RaftRequestGenerator.QUESTION;
            case VALUES -> new RequestTemplate(RaftRequestGenerator.PUT, List.of(RaftRequestGenerator.KEY, "fig" + i));
            case KEYS -> new RequestTemplate(RaftRequestGenerator.PUT, List.of("b" + i, "fig" + i));
            case USERS ->
                new RequestTemplate(RaftRequestGenerator.APPEND, List.of("b" + i, "A", "u" + i, i < 10 ? 11 : 1));
            case APPENDS -> new RequestTemplate(RaftRequestGenerator.APPEND, List.of("b" + i, "A", "cat", i + 1));
        };
    }
}
