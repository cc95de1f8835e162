package onsite.labs.rules.whosalive;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import onsite.labs.rules.toolkit.NetworkFaultBursts;
import onsite.labs.rules.toolkit.ScenarioSelector;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.SimulatedNetwork;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates one story (test scenario) for [FailureDetectorRules]. Gossip never stops, so every second costs hundreds
/// of calls. Stories are few, and clients ask when a list is most likely wrong: at the end of a network fault, and as
/// soon as a change must be known.
final class FailureDetectorStoryGenerator {
    static final String LIST = "listMembers";
    static final int FEW = 5;
    static final int MANY = 20;

    /// Milliseconds after a crash or a restart by which every server has to know.
    static final int NOTICE = 4_000;

    /// Milliseconds after which programs may have forgotten a server.
    private static final int LONG = 12_000;

    private enum Scenario {
        SMALL_CLUSTER,
        MEDIUM_CLUSTER,
        LONG_AFTERMATH,
        LARGE_CLUSTER
    }

    private final int stage;
    private final StoryRandom random;

    /// Whether the story continues long after a crash. Some programs forget dead servers after a while, and then
    /// believe stale gossip again.
    private final boolean lingers;

    /// All servers; the first three get the faults.
    private final List<String> servers;

    private final WorkloadAndFaultBuilder story = new WorkloadAndFaultBuilder();

    /// The times at which a server crashes or returns, or a link breaks.
    private final List<Integer> changes = new ArrayList<>();

    FailureDetectorStoryGenerator(int stage, StoryRandom random, int size) {
        this.stage = stage;
        this.random = random;
        Scenario scenario = ScenarioSelector.forSize(size, Scenario.values());
        this.lingers = scenario == Scenario.LONG_AFTERMATH;
        this.servers = new ArrayList<>(Story.names(stage == 1 ? FEW : count(random, scenario)));
        // Programs give special jobs to the first servers, and to neighbors.
        switch (random.nextInt(3)) {
            case 0 -> Collections.shuffle(servers, random);
            case 1 -> Collections.rotate(servers, random.nextInt(servers.size()));
            default -> {}
        }
        Collections.shuffle(servers.subList(0, 3), random);
    }

    private static int count(StoryRandom random, Scenario scenario) {
        return switch (scenario) {
            case SMALL_CLUSTER, LONG_AFTERMATH -> FEW;
            case MEDIUM_CLUSTER -> random.logUniform(FEW + 1, MANY);
            case LARGE_CLUSTER -> MANY;
        };
    }

    Story story() {
        breakThings();
        int end = Collections.max(changes) + NOTICE + 200 + random.nextInt(800);
        end = lingers ? Math.max(end, changes.getLast() + NOTICE + LONG) : end;
        addHiccups(end);
        for (String server : servers.subList(0, FEW)) {
            if (random.oneIn(3)) {
                int behind = random.logUniform(500, 600_000);
                story.fault(Kind.CLOCK, 0, Fault.FOREVER, behind, server);
            }
        }
        for (int change : changes) {
            servers.forEach(server -> ask(change + NOTICE, server));
        }
        for (int at = 1 + random.nextInt(100); at < end; at += 100 + random.nextInt(300)) {
            ask(at, anyServer());
        }
        story.sortRequests();
        return story.build(servers.size(), random.storySeed());
    }

    /// n2 hears of n1 as late as possible: once while n1 lives, and once when it dies right after a heartbeat.
    ///
    /// @param offset from that heartbeat to the second hiccup; with 0, the heartbeat itself is late
    static Story slowestNews(int stage, int beat, int offset) {
        var story = new WorkloadAndFaultBuilder();
        List<String> servers = Story.names(FEW);
        int first = beat + offset - NetworkFaultBursts.LENGTH - NetworkFaultBursts.QUIET;
        if (stage > 1) {
            story.lose(1, Fault.FOREVER, "n1", "n2");
        }
        servers.forEach(it -> story.cutOff(first, first + NetworkFaultBursts.LENGTH, it));
        for (int at = first + NetworkFaultBursts.LENGTH; at < beat; at += 25) {
            story.request(at, 1, "n2", LIST);
        }
        story.crash(beat + 1, Fault.FOREVER, "n1");
        if (offset == 0) {
            int delay = NetworkFaultBursts.LENGTH - 1 - SimulatedNetwork.MILLISECONDS;
            servers.subList(1, FEW).forEach(it -> story.delay(beat, beat + 1, delay, "n1", it));
        } else {
            story.cutOff(beat + offset, beat + offset + NetworkFaultBursts.LENGTH, "n2");
        }
        servers.subList(1, FEW).forEach(it -> story.request(beat + 1 + NOTICE, it, LIST));
        return story.build(FEW);
    }

    /// Inserts many requests, hiccups or restarts for one server. Only small clusters can afford the time.
    static Optional<Story> burst(int stage, Story into, int start, int count, StoryRandom random) {
        var story = new WorkloadAndFaultBuilder();
        String server = random.server(into.servers());
        int kind = random.nextInt(stage == 3 ? 3 : 2);
        int times = Math.min(count, List.of(200, 24, 12).get(kind));
        int gap = List.of(5, NetworkFaultBursts.LENGTH + NetworkFaultBursts.QUIET, 1_000)
                .get(kind);
        int at = start + gap;
        for (int i = 0; i < times; i++, at += gap) {
            if (kind == 1) {
                story.cutOff(at, at + NetworkFaultBursts.LENGTH, server);
            } else if (kind == 2) {
                story.crash(at, at + NetworkFaultBursts.LENGTH, server);
            }
            String asked = kind == 0 ? server : random.server(into.servers());
            story.request(at + Math.min(gap, NetworkFaultBursts.LENGTH), MANY + 1, asked, LIST);
        }
        int end = at + (kind == 2 ? NOTICE - NetworkFaultBursts.LENGTH : 0);
        ClientRequest.toEach(FEW, MANY + 2, LIST).forEach(it -> story.add(it.at(end)));
        Story longer = into.withBurst(start, end - start, story.requests());
        story.addAll(longer.faults());
        return Optional.of(longer.with(longer.requests(), story.faults())).filter(it -> it.servers() == FEW);
    }

    private void breakThings() {
        String first = servers.getFirst();
        int at = anyTime();
        if (stage == 3 && random.nextInt(8) > 0) {
            crashAndReturn(first, random.nextBoolean() ? at : longLife());
        } else if (stage > 1 && random.nextInt(4) > 0) {
            breakLink(at, first, servers.get(1));
        } else {
            die(at, first);
        }
        String second = servers.get(stage > 1 && random.oneIn(4) ? 1 : 2);
        int then = random.nextBoolean() ? anyTime() : changes.getFirst() + random.nextInt(2_500);
        switch (lingers ? 1 : random.nextInt(stage + 2)) {
            case 0 -> {}
            case 1, 2 -> die(then, second);
            case 3 -> breakLink(then, random.nextInt(4) > 0 ? first : servers.get(3), second);
            default -> crashAndReturn(second, then);
        }
    }

    /// Picks a time for a fault, sometimes before the first heartbeat.
    private int anyTime() {
        return switch (random.nextInt(10)) {
            case 0 -> 1;
            case 1 -> longLife();
            default -> 1 + random.nextInt(1_500);
        };
    }

    /// Picks an uptime so long that a heartbeat counter that restarts from zero needs more than [#NOTICE] to catch
    /// up.
    private int longLife() {
        return NOTICE + 500 + random.nextInt(1_500);
    }

    private void die(int at, String server) {
        story.crash(at, Fault.FOREVER, server);
        changes.add(at);
    }

    /// Restarts a server before anybody notices the crash, while the news spreads, or after everybody knows.
    private void crashAndReturn(String server, int at) {
        boolean isFirst = changes.isEmpty();
        int down = random.nextBoolean() ? random.logUniform(2, 1_000) : 10 + random.nextInt(NOTICE + 2_000);
        int back = at + (lingers && isFirst && random.nextBoolean() ? NOTICE + LONG : down);
        story.crash(at, back, server);
        changes.addAll(List.of(at, back));
        if (isFirst && random.oneIn(3)) {
            switch (random.nextInt(5)) {
                case 0, 1 -> crashAndReturn(server, back + longLife());
                case 2 -> crashAndReturn(server, back + random.logUniform(2, 2_500));
                default -> die(back + 1 + random.nextInt(2_500), server);
            }
        }
    }

    private void breakLink(int at, String one, String other) {
        int directions = random.nextInt(4);
        if (directions != 0) {
            story.lose(at, Fault.FOREVER, one, other);
        }
        if (directions != 1) {
            story.lose(at, Fault.FOREVER, other, one);
        }
        changes.add(at);
    }

    /// Adds bursts of network faults. One is aimed at a crash, or at the time after a change. Often, they all hit
    /// the same server, as frequently as allowed.
    private void addHiccups(int end) {
        int period = NetworkFaultBursts.LENGTH
                + NetworkFaultBursts.QUIET
                + (random.nextBoolean() ? 0 : random.nextInt(1_000));
        Fault target = random.pick(story.faults());
        boolean lastWords = target.kind() == Kind.CRASH && target.at() > 1 && random.oneIn(3);
        int aimed = lastWords
                ? Math.max(1, target.at() - random.logUniform(30, 300))
                : random.pick(changes) - random.nextInt(random.nextBoolean() ? 100 : period);
        boolean relentless = random.oneIn(3);
        String unlucky = anyServer();
        for (int at = Math.max(1, aimed % period); at + NetworkFaultBursts.LENGTH < end; at += period) {
            if (lastWords && at == aimed) {
                delayLastWords(at, target);
            } else if (relentless) {
                addHiccup(at, unlucky);
            } else if (random.nextInt(4) > 0) {
                addHiccup(at, random.nextBoolean() ? servers.getFirst() : anyServer());
            }
        }
    }

    /// Delays a crashed server's last messages, so that it looks alive for as long as possible.
    private void delayLastWords(int at, Fault crash) {
        Kind kind = random.lateOrTwice();
        int delay = at + NetworkFaultBursts.LENGTH - crash.at() - 1 - SimulatedNetwork.MILLISECONDS;
        NetworkFaultBursts.links(crash.server(), servers, true)
                .forEach(link -> story.add(new Fault(kind, at, crash.at() + 1, link, delay, 0)));
    }

    private void addHiccup(int at, String focus) {
        int until = at + NetworkFaultBursts.LENGTH;
        List<String> few = servers.subList(0, FEW);
        switch (random.nextInt(6)) {
            case 0 -> story.cutOff(at, until, focus);
            case 1 -> story.fault(Kind.PAUSE, at, until, 0, focus);
            case 2 -> servers.forEach(each -> story.cutOff(at, until, each));
            case 3 -> story.addAll(NetworkFaultBursts.around(random, at, few, focus));
            default -> story.addAll(NetworkFaultBursts.onLinks(random, at, servers, focus));
        }
        // Links break between the first servers, so their news takes longest.
        for (String server : List.of(focus, few.get(random.nextInt(2)), anyServer())) {
            ask(until - 5, server);
            ask(until + random.nextInt(200), server);
        }
    }

    private void ask(int at, String server) {
        if (story.faults().stream().noneMatch(it -> it.hits(Kind.CRASH, server) && it.overlaps(at, at + 1))) {
            story.request(at, Integer.parseInt(server.substring(1)), server, LIST);
        }
    }

    private String anyServer() {
        return random.pick(servers);
    }
}
