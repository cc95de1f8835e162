package onsite.labs.rules.delayedjobs;

import static onsite.labs.rules.delayedjobs.DelayedJobsRules.CANCEL;
import static onsite.labs.rules.delayedjobs.DelayedJobsRules.DEAD_LETTERS;
import static onsite.labs.rules.delayedjobs.DelayedJobsRules.FAIL;
import static onsite.labs.rules.delayedjobs.DelayedJobsRules.FINISH;
import static onsite.labs.rules.delayedjobs.DelayedJobsRules.SCHEDULE;
import static onsite.labs.rules.delayedjobs.DelayedJobsRules.TAKE;
import static onsite.labs.rules.delayedjobs.JobQueueModel.ATTEMPTS;
import static onsite.labs.rules.delayedjobs.JobQueueModel.HOLD;
import static onsite.labs.rules.delayedjobs.JobQueueModel.SLACK;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import onsite.labs.rules.toolkit.ScenarioSelector;
import onsite.labs.rules.toolkit.ServerCrashes;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates one story (test scenario) for [DelayedJobsRules]. Workers poll just before and just after the times at
/// which a correct scheduler changes its reply; the checks don't rely on that.
final class DelayedJobsStoryGenerator {
    private enum Scenario {
        FEW_JOBS,
        CROWD
    }

    private static final int CUSTOMER = 1;
    private static final int WORKERS = 3;

    /// Time for a response, with a sync or two.
    private static final int RESPONSE = 30;

    /// Some names are prefixes of others, to catch programs that search their files by substring.
    private final List<String> names = new ArrayList<>(
            IntStream.rangeClosed(1, 40).mapToObj(i -> "mail-" + i).toList());

    private final StoryRandom random;
    private final int stage;
    private final WorkloadAndFaultBuilder story = new WorkloadAndFaultBuilder();
    private final List<ClientRequest> scheduled = new ArrayList<>();

    DelayedJobsStoryGenerator(StoryRandom random, int stage) {
        this.random = random;
        this.stage = stage;
    }

    Story of(int size) {
        Collections.shuffle(names, random);
        int start = 10 + random.pause();
        if (ScenarioSelector.forSize(size, Scenario.values()) == Scenario.CROWD && random.nextBoolean()) {
            crowd(start);
        } else if (stage > 1 && size % 2 == 0) {
            for (int i = size < 8 ? 0 : random.nextInt(3); i >= 0; i--) {
                attempts(start + i * random.logUniform(1, 3_000));
            }
        } else {
            reminders(start, 1 + size / 3);
        }
        for (int i = stage == 3 ? random.nextInt(4) : 0; i > 0; i--) {
            crash(random.pick(story.requests()));
        }
        if (stage == 3 && random.oneIn(3)) {
            story.add(random.pick(scheduled).at(random.pick(story.requests()).at() + 40));
        }
        drain();
        story.sortRequests();
        return story.build(1, random.storySeed());
    }

    /// Schedules jobs that become due in a different order.
    private void reminders(int start, int count) {
        boolean backlog = random.oneIn(3);
        int at = start;
        for (int i = 0; i < count; i++) {
            int delay = delay();
            String job = schedule(at, delay);
            int due = at + delay;
            if (!backlog) {
                work(justBefore(due));
                for (int k = random.oneIn(4) ? 2 : 1; k > 0; k--) {
                    work(due + SLACK + RESPONSE);
                }
            }
            for (int k = random.nextInt(3) > 0 ? 0 : 1 + random.nextInt(2); k > 0; k--) {
                ask(at + RESPONSE + random.nextInt(delay + 1_000), CUSTOMER, CANCEL, job);
            }
            at += random.oneIn(4) ? random.nextInt(2_000) : random.pause();
        }
    }

    private int delay() {
        return switch (random.nextInt(8)) {
            case 0 -> 0;
            case 1 -> scheduled.isEmpty() ? 1_000 : scheduled.getLast().number(1);
            case 2 -> random.oneIn(12) ? Fault.VERY_LONG_MILLIS : random.nextInt(12_000);
            default -> random.nextInt(3_000);
        };
    }

    /// Schedules many jobs, to exercise heaps, batching and compaction.
    private void crowd(int start) {
        int count = random.logUniform(8, names.size());
        for (int i = 0; i < count; i++) {
            String job = schedule(start + i * RESPONSE, random.nextInt(6_000));
            if (random.oneIn(5)) {
                ask(start + (count + i) * RESPONSE, CUSTOMER, CANCEL, job);
            }
        }
    }

    /// Takes one job through its retries, with workers that fail or go silent.
    private void attempts(int start) {
        int delay = random.nextInt(1_000);
        String job = schedule(start, delay);
        int at = start + delay + SLACK + RESPONSE;
        int worker = anyWorker();
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            int former = worker;
            worker = anyWorker();
            take(at, worker);
            if (stage == 3 && random.oneIn(12)) {
                ask(at + 1, CUSTOMER, CANCEL, job); // its reply reveals an attempt that may not be on disk yet
            }
            if (former != worker && random.nextBoolean()) {
                report(at + RESPONSE, former, random.nextBoolean());
            }
            boolean silent = random.nextBoolean();
            int over = silent ? at + HOLD : reportInTime(at, worker, attempt);
            meddle(job, justBefore(over), worker);
            int known = over + RESPONSE + (silent ? SLACK : 0);
            if (random.oneIn(3)) {
                report(known, worker, random.nextBoolean());
            }
            int wait = JobQueueModel.backoff(attempt);
            if (random.nextInt(3) > 0) {
                meddle(job, known + random.pause(), worker);
                take(justBefore(over + wait), anyWorker());
            }
            at = known + wait * 3 / 2 + SLACK + RESPONSE;
        }
        take(at, anyWorker());
    }

    private int reportInTime(int taken, int worker, int attempt) {
        int at = random.nextBoolean() ? taken + RESPONSE + random.pause() : justBefore(taken + HOLD);
        report(at, worker, random.oneIn(attempt == ATTEMPTS ? 3 : 10));
        if (stage == 3 && attempt == ATTEMPTS) {
            ask(at + 1, CUSTOMER, DEAD_LETTERS);
        }
        return at;
    }

    private void meddle(String job, int at, int holder) {
        switch (random.nextInt(10)) {
            case 0 -> ask(at, CUSTOMER, CANCEL, job);
            case 1, 2, 3 -> ask(at, CUSTOMER, DEAD_LETTERS);
            case 4, 5 -> take(at, holder % WORKERS + 1);
            case 6 -> schedule(at, 0);
            default -> {}
        }
    }

    /// Adds a crash during or after a request. Half of the outages end before the next request.
    private void crash(ClientRequest victim) {
        int at = random.nextBoolean() ? random.moment(victim.at(), 20) : victim.at() + RESPONSE + random.nextInt(1_500);
        int until = at + random.logUniform(1, random.nextBoolean() ? 20 : 6_000);
        story.add(random.crash(at, until, ServerCrashes.SERVER));
        if (victim.is(SCHEDULE) && random.nextBoolean()) {
            // The duplicate arrives while the first request may not be on disk yet.
            story.add(victim.at(victim.at() + 1).by(CUSTOMER + WORKERS + 1));
        } else if (random.nextBoolean()) {
            story.add(victim.at(until + random.logUniform(1, 600)));
        }
        if (random.oneIn(3)) {
            work(until + SLACK + RESPONSE);
        }
    }

    /// Takes all remaining jobs, to reveal what's left and in which order.
    private void drain() {
        int at = story.requests().stream().mapToInt(ClientRequest::at).max().orElseThrow();
        at = Math.max(at, story.faults().stream().mapToInt(Fault::until).max().orElse(0));
        for (ClientRequest each : scheduled) {
            at = Math.max(at, each.at() + each.number(1));
        }
        at += SLACK + RESPONSE + (stage > 1 && random.nextBoolean() ? 2 * HOLD : 0);
        for (int i = 0; i <= scheduled.size(); i++) {
            int worker = anyWorker();
            take(at, worker);
            if (stage > 1) {
                report(at + RESPONSE, worker, random.nextInt(8) > 0);
            }
            at += 2 * RESPONSE;
        }
        ask(at, CUSTOMER, CANCEL, scheduled.getFirst().argument(0));
        if (stage > 1) {
            for (int i = random.nextInt(2); i >= 0; i--) {
                ask(at + RESPONSE, CUSTOMER, DEAD_LETTERS);
            }
        }
    }

    private void work(int at) {
        int worker = anyWorker();
        take(at, worker);
        if (stage > 1 && random.nextInt(4) > 0) {
            report(at + RESPONSE + random.pause(), worker, random.nextInt(3) > 0);
        }
    }

    private String schedule(int at, int delay) {
        String job = names.get(scheduled.size());
        ask(at, CUSTOMER, SCHEDULE, job, delay);
        scheduled.add(story.requests().getLast());
        return job;
    }

    private void take(int at, int worker) {
        ask(at, CUSTOMER + worker, TAKE, "w" + worker);
    }

    private void report(int at, int worker, boolean succeeds) {
        ask(at, CUSTOMER + worker, succeeds ? FINISH : FAIL, "w" + worker);
    }

    private int justBefore(int time) {
        return Math.max(1, time - random.logUniform(14, 200));
    }

    private int anyWorker() {
        return 1 + random.nextInt(WORKERS);
    }

    private void ask(int at, int client, String method, Object... arguments) {
        story.request(at, client, ServerCrashes.SERVER, method, arguments);
    }
}
