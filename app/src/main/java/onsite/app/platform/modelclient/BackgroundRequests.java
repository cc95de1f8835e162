package onsite.app.platform.modelclient;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import onsite.app.platform.store.PersonId;

/// Runs requests to the model in Setup in the background, because a reply can take minutes. Thread-safe.
public final class BackgroundRequests {

    private static final Duration WAIT_MAX = Duration.ofSeconds(10);
    private static final int JOBS_MAX = 1000;

    /// @param name such as the key of a subject
    public record Key(PersonId person, String name) {}

    /// @param version identifies the words that it's about
    /// @param error why it failed, as a sentence; empty if it didn't
    private record Job(String version, CompletableFuture<String> error) {}

    /// Beyond [#JOBS_MAX], finished ones are dropped.
    private final Map<Key, Job> jobs = new ConcurrentHashMap<>();

    public boolean isRunning(Key key) {
        Job job = jobs.get(key);
        return job != null && !job.error().isDone();
    }

    /// Why the last job failed, if it was about this version; otherwise empty.
    public String error(Key key, String version) {
        Job job = jobs.get(key);
        return job != null && job.version().equals(version) ? job.error().getNow("") : "";
    }

    /// Does nothing while another job is running.
    ///
    /// @param work returns why it failed, or an empty string
    public void start(Key key, String version, Supplier<String> work) {
        start(key, version, work, _ -> true);
    }

    /// Like [#start], but doesn't repeat a job that failed, because nobody has asked for that.
    public void startOnce(Key key, String version, Supplier<String> work) {
        start(
                key,
                version,
                work,
                earlier -> !earlier.version().equals(version)
                        || earlier.error().join().isEmpty());
    }

    private void start(Key key, String version, Supplier<String> work, Predicate<Job> replaces) {
        if (jobs.size() >= JOBS_MAX) {
            jobs.values().removeIf(job -> job.error().isDone());
        }
        jobs.compute(key, (_, earlier) -> {
            if (earlier != null && (!earlier.error().isDone() || !replaces.test(earlier))) {
                return earlier;
            }
            return new Job(
                    version,
                    CompletableFuture.supplyAsync(work, Thread::startVirtualThread)
                            .exceptionally(_ -> "Onsite couldn't store the model's reply."));
        });
    }

    /// Waits until the job is done, but only for a few seconds.
    public void await(Key key) {
        await(key, WAIT_MAX);
    }

    public void await(Key key, Duration patience) {
        Job job = jobs.get(key);
        if (job != null) {
            job.error()
                    .copy()
                    .completeOnTimeout("", patience.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
    }
}
