package onsite.labs.rules.groupchat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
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

/// The group chat lab: clients post and read messages. From stage 2 on, replies must follow their questions (causal
/// order), and stage 3 has many servers and a message budget.
public record GroupChatRules(int stage) implements LabRules {
    static final String POST = "post";
    static final String READ = "read";

    /// Milliseconds of a working network within which a post must reach every server.
    static final int SPREAD = 2_000;

    /// The messages allowed at the start, and again for each second.
    private static final int BUDGET = 500;

    private boolean isLarge() {
        return stage == 3;
    }

    private int servers() {
        return isLarge() ? 15 : 4;
    }

    @Override
    public Story story(StoryRandom random, int size) {
        return new GroupChatStoryGenerator(random, servers(), isLarge()).story(size);
    }

    @Override
    public List<ClientRequest> repeats(ClientRequest first) {
        return first.is(POST) ? List.of(first, first.calling(READ)) : List.of();
    }

    /// A burst that's too long fills the story up to its limit.
    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        int posts = Math.min(count, GroupChatStoryGenerator.POSTS_MAX - posts(story));
        return posts <= 0
                ? Optional.empty()
                : Optional.of(new GroupChatStoryGenerator(random, servers(), isLarge()).burst(story, at, posts));
    }

    @Override
    public boolean isFair(Story story) {
        return posts(story) <= GroupChatStoryGenerator.POSTS_MAX && story.hasBoundedDelays();
    }

    private static int posts(Story story) {
        return (int) story.requests().stream().filter(it -> it.is(POST)).count();
    }

    /// All posts come at once on one server, while another is fine, cut off, or unheard. With 15 servers, the two that
    /// send the most are cut off for good.
    @Override
    public List<Probe> extremes(SimulatedRun calm) {
        List<String> busiest = calm.servers().stream()
                .sorted(Comparator.comparingInt(it -> -calm.network().messagesFrom(it)))
                .toList();
        var stories = new ArrayList<WorkloadAndFaultBuilder>();
        for (String author : List.of(busiest.getFirst(), busiest.getLast())) {
            stories.add(flood(author));
            stories.add(flood(author));
            stories.getLast().cutOff(1, SPREAD, busiest.get(1));
            stories.getLast().request(SPREAD, busiest.get(1), READ);
            stories.add(flood(author));
            stories.getLast().lose(1, SPREAD, busiest.get(1), author);
            stories.getLast().request(SPREAD, busiest.get(1), READ);
        }
        if (isLarge()) {
            stories.add(flood(busiest.getLast()));
            busiest.subList(0, 2).forEach(hub -> stories.getLast().cutOff(1, Fault.FOREVER, hub));
            stories.add(lastWords(List.of(busiest.getFirst(), busiest.getLast())));
            stories.add(lastWords(List.of(busiest.getLast(), busiest.getFirst(), busiest.get(1))));
            // On a ring, the one who hears it then loses both of its next neighbors.
            for (List<String> ring : List.of(List.of("n2", "n3", "n4"), List.of("n8", "n7", "n6"))) {
                stories.add(lastWords(List.of(ring.get(1), ring.getFirst())));
                stories.getLast().cutOff(1, Fault.FOREVER, ring.getLast());
            }
        }
        return stories.stream()
                .map(it -> Probe.of(it.build(servers(), 1, ClientRequest.toEach(servers(), 1, READ))))
                .toList();
    }

    /// Each of these servers can tell only the next one about a post before it's cut off for good. Nobody posts again.
    private WorkloadAndFaultBuilder lastWords(List<String> chain) {
        var story = new WorkloadAndFaultBuilder();
        story.request(100, chain.getFirst(), POST, GroupChatStoryGenerator.text(0));
        for (int i = 1; i < chain.size(); i++) {
            List<String> link = chain.subList(i - 1, i + 1);
            Story.names(servers()).stream()
                    .filter(it -> !link.contains(it))
                    .forEach(other -> story.lose(1, SPREAD, link.getFirst(), other));
            story.cutOff(SPREAD, Fault.FOREVER, link.getFirst());
        }
        story.request(SPREAD + 100, chain.getLast(), READ);
        return story;
    }

    private static WorkloadAndFaultBuilder flood(String server) {
        var story = new WorkloadAndFaultBuilder();
        for (int i = 0; i < GroupChatStoryGenerator.POSTS_MAX; i++) {
            story.request(100 + i, server, POST, GroupChatStoryGenerator.text(i));
        }
        return story;
    }

    /// With 15 servers, a long partition takes too many calls.
    @Override
    public int waitMillisMax(Story story) {
        return isLarge() ? 0 : DAY_MILLIS;
    }

    @Override
    public LabSettings settings() {
        return LabSettings.of(isLarge() ? 84 : 500, Fault.NETWORK)
                .recoveryMillis(SPREAD)
                .build();
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        return GroupChatChecker.malformed(run)
                .or(() -> ConsistencyChecks.available(run, 1))
                .or(() -> {
                    var history = new GroupChatChecker(run);
                    return history.surplus()
                            .or(history::missing)
                            .or(() -> stage > 1 ? history.replyFirst() : Optional.empty());
                })
                .or(() -> isLarge() ? overBudget(run) : Optional.empty());
    }

    /// Checks the budget at the end, and then at each earlier moment, because quiet seconds refill it.
    private static Optional<RuleViolation> overBudget(SimulatedRun run) {
        if (!run.faults().isEmpty()) {
            return Optional.empty();
        }
        var times = new ArrayList<Integer>();
        run.servers()
                .forEach(from ->
                        run.servers().forEach(to -> times.addAll(run.network().timesSent(from, to))));
        times.sort(null);
        Optional<RuleViolation> found = overBudget(times.size(), run.now());
        for (int sent = times.size(); sent > BUDGET && found.isEmpty(); sent--) {
            found = overBudget(sent, times.get(sent - 1));
        }
        return found;
    }

    private static Optional<RuleViolation> overBudget(int sent, int at) {
        long allowed = BUDGET + (long) BUDGET * at / 1_000;
        return sent <= allowed
                ? Optional.empty()
                : RuleViolation.at(at)
                        .because("Your servers send %,d messages in %,d ms, but the budget is %,d.", sent, at, allowed);
    }

    @Override
    public List<Measurement> measurements() {
        int posts = GroupChatStoryGenerator.POSTS_MAX;
        var load = new WorkloadAndFaultBuilder();
        for (int i = 0; i < posts; i++) {
            load.request(10 + 10 * i, 1 + i % 8, "n" + (1 + i % servers()), POST, GroupChatStoryGenerator.text(i));
        }
        Story busy = load.build(servers(), 1, ClientRequest.toEach(servers(), 1, READ));
        ToDoubleFunction<SimulatedRun> messages = run -> (double) run.network().messages() / posts;
        ToDoubleFunction<SimulatedRun> bytes =
                run -> Math.round((double) run.network().bytes() / posts);
        return List.of(
                new Measurement("Messages per post", "", busy, messages),
                new Measurement("Bytes per post", "", busy, bytes),
                new Measurement("Time until everyone has a post", "ms", watched(), GroupChatRules::delay));
    }

    /// Returns a story with one post, and a reader on each server that polls every 20 ms.
    private Story watched() {
        int posted = 1_010;
        var load = new WorkloadAndFaultBuilder();
        load.request(posted, servers() + 1, "n2", POST, GroupChatStoryGenerator.text(0));
        for (int at = posted + 20; at <= posted + SPREAD; at += 20) {
            for (ClientRequest read : ClientRequest.toEach(servers(), 1, READ)) {
                load.add(read.at(at));
            }
        }
        return load.build(servers());
    }

    /// Returns the time from the post to the first round of reads that all show it.
    private static double delay(SimulatedRun run) {
        int posted = run.story().requests().getFirst().at();
        int missed = run.answers(it -> it.is(READ) && it.result() instanceof List<?> texts && texts.isEmpty()).stream()
                .mapToInt(CompletedRequest::start)
                .max()
                .orElse(posted);
        return missed + 20 - posted;
    }
}
