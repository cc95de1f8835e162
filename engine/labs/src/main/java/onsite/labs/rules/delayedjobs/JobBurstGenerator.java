package onsite.labs.rules.delayedjobs;

import static onsite.labs.rules.delayedjobs.JobQueueModel.SLACK;

import java.util.List;
import onsite.labs.rules.delayedjobs.JobQueueModel.Phase;
import onsite.labs.rules.toolkit.ServerCrashes;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.Fault;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates one burst for [DelayedJobsRules]: many jobs reach the same phase, and then a client asks about them.
final class JobBurstGenerator {
    /// Other stories use lower numbers for their clients and workers.
    private static final int CLIENT = 10;

    private static final int RESTARTS_MAX = 110;

    private final StoryRandom random;
    private final int stage;
    private final int step;
    private final WorkloadAndFaultBuilder burst = new WorkloadAndFaultBuilder();
    private int at;

    JobBurstGenerator(StoryRandom random, int stage) {
        this.random = random;
        this.stage = stage;
        this.step = stage == 3 ? 15 : 4;
    }

    /// @param pause the milliseconds for which the scheduler has to remember the jobs
    Story insert(Story story, int start, int count, Phase fate, int pause) {
        at = start;
        // The jobs become due in order, all at once, or in reverse order.
        int lead = random.nextInt(3) * step;
        boolean restarts = count <= RESTARTS_MAX && random.oneIn(4);
        for (int i = 0; i <= count; i++) {
            ask(DelayedJobsRules.SCHEDULE, "job-" + i, (count - i) * lead);
            restartIf(restarts);
        }
        at = Math.max(at, start + count * lead) + SLACK + step;
        boolean silent = fate == Phase.HELD || (fate == Phase.DEAD && random.nextBoolean());
        String report = fate == Phase.DEAD ? DelayedJobsRules.FAIL : DelayedJobsRules.FINISH;
        int workers = random.nextBoolean() ? 1 : count;
        for (int attempt = 1; attempt <= (fate == Phase.DEAD ? JobQueueModel.ATTEMPTS : 1); attempt++) {
            for (int i = 0; i < count && fate != Phase.WAITING; i++) {
                if (fate == Phase.CANCELED) {
                    ask(DelayedJobsRules.CANCEL, "job-" + i);
                } else {
                    work(i % workers, silent ? "" : report);
                }
            }
            if (fate == Phase.DEAD || (silent && random.nextBoolean())) {
                at += JobQueueModel.HOLD + JobQueueModel.backoff(attempt) * 3 / 2 + 2 * SLACK;
            }
        }
        at += pause;
        recall(count, lead);
        restartIf(true);
        recall(count, lead);
        for (int i = fate == Phase.WAITING || fate == Phase.HELD ? count : 1; i > 0; i--) {
            work(0, DelayedJobsRules.FINISH);
        }
        Story longer = story.withBurst(start, at - start, burst.requests());
        burst.addAll(longer.faults());
        return longer.with(longer.requests(), burst.faults());
    }

    /// Inserts many jobs for later, and then one that's due first.
    ///
    /// @param waits whether the worker only comes once they're all due
    Story park(Story story, int start, int count, boolean waits) {
        at = start;
        int gap = 2 * SimulatedRun.SYNC_MILLISECONDS; // or a scheduler that syncs would fall behind
        int delay = waits ? count * (step + gap) + 4 * SLACK : Fault.VERY_LONG_MILLIS;
        for (int i = 0; i <= count; i++, at += gap) {
            ask(DelayedJobsRules.SCHEDULE, "later-" + i, i < count ? delay : 0);
        }
        at += 2 * SLACK + (waits ? delay : 0);
        work(0, DelayedJobsRules.FINISH);
        return story.withBurst(start, at - start, burst.requests());
    }

    /// Returns a steady flow of jobs that mostly fail. Whenever a scheduler compacts its log, some are held and some
    /// wait for each retry. Names differ only in case, in leading zeros, or in length.
    ///
    /// @param restarts whether the server restarts every few seconds
    Story flow(int jobs, boolean restarts) {
        List<String> prefixes = List.of("job-", "Job-", "", "0");
        for (int tick = 0; tick < 5 * jobs; tick++) {
            at = Math.max(at, 10 + 100 * tick);
            if (tick % 5 == 0) {
                ask(DelayedJobsRules.SCHEDULE, prefixes.get(tick / 5 % 4) + tick / 20, random.nextInt(2_000));
            }
            String worker = "w" + "1".repeat(1 + tick % 12);
            if (stage > 1) {
                ask(random.oneIn(8) ? DelayedJobsRules.FINISH : DelayedJobsRules.FAIL, worker);
            }
            ask(DelayedJobsRules.TAKE, worker);
            restartIf(restarts && tick % 16 == 15);
        }
        if (stage > 1) {
            ask(DelayedJobsRules.DEAD_LETTERS);
        }
        return burst.build(1);
    }

    /// Asks about the jobs that a scheduler would forget first.
    private void recall(int count, int lead) {
        for (int i : List.of(0, count - 1)) {
            work(0, DelayedJobsRules.FINISH);
            if (stage == 3) {
                ask(DelayedJobsRules.SCHEDULE, "job-" + i, (count - i) * lead);
            }
            ask(DelayedJobsRules.CANCEL, "job-" + i);
        }
        if (stage > 1) {
            ask(DelayedJobsRules.DEAD_LETTERS);
        }
    }

    /// @param report the method that the worker calls afterward; empty for none
    private void work(int worker, String report) {
        ask(DelayedJobsRules.TAKE, "w" + (CLIENT + worker));
        if (stage > 1 && !report.isEmpty()) {
            ask(report, "w" + (CLIENT + worker));
        }
    }

    private void restartIf(boolean wanted) {
        if (wanted && stage == 3) {
            burst.crash(at, at + step, ServerCrashes.SERVER);
            at += SLACK + 3 * step;
        }
    }

    private void ask(String method, Object... arguments) {
        burst.request(at, CLIENT, ServerCrashes.SERVER, method, arguments);
        at += step;
    }
}
