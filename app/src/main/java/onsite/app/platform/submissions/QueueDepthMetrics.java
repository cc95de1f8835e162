package onsite.app.platform.submissions;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import onsite.app.platform.submissions.JudgeJobQueue.Job;
import onsite.app.platform.submissions.ServerHeartbeatRegistry.Machine;

/// Gauges that show whether a group needs another worker. Every server reports its last snapshot of the whole group, so
/// a scrape never waits for the database.
final class QueueDepthMetrics {
    /// @param workers those with this server's build fingerprint
    /// @param broken those with a fault, which may still judge other languages
    /// @param others the number of remaining workers
    private record Seen(boolean up, List<Job> jobs, List<Machine> workers, List<Machine> broken, int others) {
        Stream<Job> waiting() {
            return jobs.stream().filter(job -> !job.taken());
        }

        int cores() {
            return workers.stream().mapToInt(Machine::cores).sum();
        }
    }

    private final MeterRegistry registry;
    private volatile Seen seen = new Seen(true, List.of(), List.of(), List.of(), 0);

    QueueDepthMetrics(MeterRegistry registry) {
        this.registry = registry;
        gauge("database.up", "1 if the database answers", it -> it.up() ? 1 : 0);
        gauge(
                "jobs.waiting",
                "jobs that no worker has taken yet",
                it -> it.waiting().count());
        gauge(
                "jobs.running",
                "jobs that workers are judging or explaining",
                it -> it.jobs().stream().filter(Job::taken).count());
        gauge(
                "jobs.oldest.seconds",
                "the age of the oldest waiting job, apart from imports",
                it -> it.waiting()
                                .filter(job -> !job.id().wasImported())
                                .mapToLong(job -> job.age().toMillis())
                                .max()
                                .orElse(0)
                        / 1e3);
        gauge(
                "jobs.stranded",
                "waiting jobs that no live worker can take",
                it -> it.waiting().filter(Job::stranded).count());
        gauge(
                "workers.alive",
                "workers that can take this server's jobs",
                it -> it.workers().size());
        gauge(
                "workers.broken",
                "workers whose toolchain, sandbox or disk is broken, or whose toolchain isn't the group's",
                it -> it.broken().size());
        gauge("workers.mismatched", "workers with another version or other content", Seen::others);
        gauge("workers.cores", "how many programs the workers can time at once", Seen::cores);
        gauge(
                "workers.busy",
                "the share of those cores that is in use, from 0 to 1",
                it -> it.workers().stream()
                                .mapToDouble(one -> one.busy() * one.cores())
                                .sum()
                        / Math.max(1, it.cores()));
    }

    private void gauge(String name, String description, ToDoubleFunction<Seen> value) {
        Gauge.builder("onsite." + name, () -> value.applyAsDouble(seen))
                .description(description)
                .register(registry);
    }

    void saw(List<Job> jobs, List<Machine> machines, String edition) {
        List<Machine> all = machines.stream().filter(each -> each.cores() > 0).toList();
        List<Machine> workers = all.stream()
                .filter(each ->
                        each.edition().equals(edition) && !each.languages().isEmpty())
                .toList();
        List<Machine> broken = all.stream()
                .filter(each -> each.edition().equals(edition) && !each.faults().isEmpty())
                .toList();
        long others = all.stream()
                .filter(each -> !workers.contains(each) && !broken.contains(each))
                .count();
        seen = new Seen(true, jobs, workers, broken, (int) others);
    }

    WorkerAvailability workers() {
        Seen last = seen;
        List<String> faults = last.broken().stream()
                .flatMap(each -> each.faults().stream())
                .sorted()
                .toList();
        return new WorkerAvailability(last.workers(), faults, last.up());
    }

    void databaseIsDown() {
        Seen last = seen;
        seen = new Seen(false, last.jobs(), last.workers(), last.broken(), last.others());
    }
}
