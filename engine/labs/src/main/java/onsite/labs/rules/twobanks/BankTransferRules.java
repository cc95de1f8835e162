package onsite.labs.rules.twobanks;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.LabRules;
import onsite.labs.world.LabSettings;
import onsite.labs.world.Measurement;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// The distributed transactions lab: clients transfer money between banks, and read balances. In stage 3, one bank may
/// crash permanently.
public record BankTransferRules(int stage) implements LabRules {
    /// Milliseconds after its response for which a transfer may still block other requests.
    static final int APART = 1_000;

    @Override
    public Story story(StoryRandom random, int size) {
        return new TransferStoryGenerator(random, stage).of(size);
    }

    /// A copy would be another transfer, so clients look at the balances instead.
    @Override
    public List<ClientRequest> repeats(ClientRequest first) {
        return first.is(Transfer.METHOD)
                ? Transfer.of(first).banks().stream()
                        .map(it -> first.calling(BalanceChecker.METHOD).to(it))
                        .toList()
                : List.of();
    }

    @Override
    public int waitMillisMax(Story story) {
        return DAY_MILLIS;
    }

    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        return new TransferStoryGenerator(random, stage).burst(story, at, count);
    }

    @Override
    public LabSettings settings() {
        return LabSettings.of(stage == 1 ? 900 : 1_200, stage == 1 ? Fault.NETWORK : Fault.NETWORK_AND_SERVERS)
                .clientTimeoutMillis(2_000)
                .recoveryMillis(5_000)
                .build();
    }

    @Override
    public boolean isFair(Story story) {
        return story.hasBoundedDelays();
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        return BalanceChecker.impossible(run)
                .or(() -> blocked(run))
                .or(() -> BalanceChecker.outOfOrder(run, answer -> hasNoExcuse(run, answer)));
    }

    /// Finds a request that's blocked without reason. [BalanceChecker] decides whether a refused transfer lacked
    /// funds.
    private static Optional<RuleViolation> blocked(SimulatedRun run) {
        for (CompletedRequest each : run.answers()) {
            boolean silent = each.isUnknown();
            if ((silent || (!each.isOk() && each.is(BalanceChecker.METHOD))) && hasNoExcuse(run, each)) {
                String does = each.is(Transfer.METHOD)
                        ? "neither confirms nor refuses the transfer"
                        : silent ? "doesn't return its balance" : "refuses to return its balance";
                return RuleViolation.in(each).because("%s, but %s %s.", situation(run, each), each.server(), does);
            }
        }
        return Optional.empty();
    }

    private static String situation(SimulatedRun run, CompletedRequest answer) {
        if (isSpared(run, answer)) {
            return "Nothing has gone wrong";
        }
        return gone(run)
                .map(bank -> "Everything except " + bank + " has worked for 5 seconds")
                .orElse("Everything has worked for 5 seconds");
    }

    private static boolean hasNoExcuse(SimulatedRun run, CompletedRequest answer) {
        if (!answer.last() && !isSpared(run, answer)) {
            return false;
        }
        var needed = new ArrayList<>(List.of(answer.server()));
        if (answer.is(Transfer.METHOD)) {
            needed.addAll(Transfer.of(answer.request()).banks());
        }
        Optional<String> gone = gone(run);
        List<CompletedRequest> others =
                run.answers(it -> it.is(Transfer.METHOD) && !it.equals(answer) && it.start() <= answer.end());
        return gone.filter(needed::contains).isEmpty()
                && others.stream().noneMatch(it -> isInTheWay(it, answer) || mayWaitForever(it, gone, needed));
    }

    /// Whether no fault had begun when the request ended.
    private static boolean isSpared(SimulatedRun run, CompletedRequest answer) {
        return run.faults().stream().allMatch(it -> it.at() > answer.end());
    }

    private static boolean isInTheWay(CompletedRequest transfer, CompletedRequest answer) {
        return transfer.last() == answer.last() && (transfer.isUnknown() || transfer.end() + APART >= answer.start());
    }

    private static boolean mayWaitForever(CompletedRequest transfer, Optional<String> gone, List<String> needed) {
        List<String> banks = Transfer.of(transfer.request()).banks();
        return gone.filter(banks::contains).isPresent() && banks.stream().anyMatch(needed::contains);
    }

    /// Returns the permanently crashed bank. A crash doesn't hit a server that's already down, so that one comes
    /// back after all.
    private static Optional<String> gone(SimulatedRun run) {
        return run.faults().stream()
                .filter(it -> it.until() == Fault.FOREVER && !run.isUp(it.server()))
                .map(Fault::server)
                .findFirst();
    }

    @Override
    public List<Measurement> measurements() {
        var load = new WorkloadAndFaultBuilder();
        for (int i = 0; i < 20; i++) {
            load.add(new Transfer("n1", "n2", 1).request(10 + 200 * i, 1, "n3"));
        }
        Story story = load.build(TransferStoryGenerator.BANKS.size());
        var all = new ArrayList<>(List.of(Measurement.messagesPerRequest(story), Measurement.responseTime(story)));
        if (stage > 1) {
            all.add(new Measurement(
                    "Longest lock if the coordinator is down for a second",
                    "ms",
                    outages(),
                    BankTransferRules::longestLock));
        }
        return all;
    }

    /// Returns a story in which n3 crashes a little later in each transfer, while clients keep reading n1's
    /// balance.
    private static Story outages() {
        var load = new WorkloadAndFaultBuilder();
        for (int i = 0; i < 4; i++) {
            int at = 10 + 4_000 * i;
            load.add(new Transfer("n1", "n2", 1).request(at, 1, "n3"));
            load.crash(at + 1 + 10 * i, at + 1_001 + 10 * i, "n3");
            for (int later = 10; later < 4_000; later += 50) {
                load.request(at + later, 2, "n1", BalanceChecker.METHOD);
            }
        }
        return load.build(TransferStoryGenerator.BANKS.size());
    }

    /// Returns the longest time from a balance request to the next successful one.
    private static double longestLock(SimulatedRun run) {
        int longest = 0;
        int next = run.now();
        for (CompletedRequest each : run.answers().reversed()) {
            if (each.is(BalanceChecker.METHOD)) {
                next = each.isOk() ? each.end() : next;
                longest = Math.max(longest, next - each.start());
            }
        }
        return longest;
    }
}
