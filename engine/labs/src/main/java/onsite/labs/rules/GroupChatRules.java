package onsite.labs.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.LabRules;
import onsite.labs.world.Measurement;
import onsite.labs.world.RandomFaultInjector;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;

/// The group chat lab: clients post and read messages. From stage 2 on, replies must follow their questions (causal
/// order), and stage 3 has many servers and a message budget.
record GroupChatRules(int stage) implements LabRules {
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
    public Story story(Random random, int size) {
        return new GroupChatStoryGenerator(random, servers(), isLarge()).story(size);
    }

    @Override
    public Set<Fault.Kind> faults() {
        return RandomFaultInjector.NETWORK;
    }

    @Override
    public int stories() {
        return isLarge() ? 84 : 500;
    }

    @Override
    public int recoveryMillis() {
        return SPREAD;
    }

    @Override
    public boolean clientsTryOthers() {
        return false;
    }

    @Override
    public boolean maySpreadRequests() {
        return false;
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

    private static Optional<RuleViolation> overBudget(SimulatedRun run) {
        int allowed = BUDGET + BUDGET * run.now() / 1_000;
        if (!run.faults().isEmpty() || run.network().messages() <= allowed) {
            return Optional.empty();
        }
        return Optional.of(RuleViolation.at(
                run.now(),
                String.format(
                        Locale.US,
                        "Your servers send %,d messages in %,d ms, but the budget is %,d.",
                        run.network().messages(),
                        run.now(),
                        allowed)));
    }

    @Override
    public List<Measurement> measurements() {
        int posts = GroupChatStoryGenerator.POSTS_MAX;
        var requests = new ArrayList<ClientRequest>();
        for (int i = 0; i < posts; i++) {
            requests.add(ClientRequest.of(
                    10 + 10 * i, 1 + i % 8, "n" + (1 + i % servers()), POST, GroupChatStoryGenerator.text(i)));
        }
        var busy = new Story(servers(), 1, requests, List.of(), RandomRequests.toEach(servers(), 1, READ));
        return List.of(
                new Measurement(
                        "Messages per post",
                        "",
                        busy,
                        run -> (double) run.network().messages() / posts),
                new Measurement(
                        "Bytes per post",
                        "",
                        busy,
                        run -> Math.round((double) run.network().bytes() / posts)),
                new Measurement("Time until everyone has a post", "ms", watched(), GroupChatRules::delay));
    }

    /// Returns a story with one post, and a reader on each server that polls every 20 ms.
    private Story watched() {
        int posted = 1_010;
        var requests = new ArrayList<>(
                List.of(ClientRequest.of(posted, servers() + 1, "n2", POST, GroupChatStoryGenerator.text(0))));
        for (int at = posted + 20; at <= posted + SPREAD; at += 20) {
            for (ClientRequest read : RandomRequests.toEach(servers(), 1, READ)) {
                requests.add(read.at(at));
            }
        }
        return new Story(servers(), 1, requests, List.of(), List.of());
    }

    /// Returns the time from the post to the first round of reads that all show it.
    private static double delay(SimulatedRun run) {
        int posted = run.story().requests().getFirst().at();
        int missed = run.answers().stream()
                .filter(it -> it.is(READ) && it.result() instanceof List<?> texts && texts.isEmpty())
                .mapToInt(CompletedRequest::start)
                .max()
                .orElse(posted);
        return missed + 20 - posted;
    }
}
