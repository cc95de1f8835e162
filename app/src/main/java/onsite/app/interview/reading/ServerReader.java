package onsite.app.interview.reading;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.app.platform.modelclient.ModelJob;
import onsite.rubrics.Reading;

/// Has the model in Setup read, in the background, because its exam alone can take minutes. Thread-safe.
final class ServerReader {
    private static final Duration WAIT_MAX = Duration.ofSeconds(10);

    private static final int JOBS_MAX = 1000;

    private final ReadingService readings;

    /// By person and subject. The result of a failed job says why. Beyond [#JOBS_MAX], finished ones are dropped.
    private final Map<List<Object>, CompletableFuture<String>> jobs = new ConcurrentHashMap<>();

    ServerReader(ReadingService readings) {
        this.readings = readings;
    }

    private static List<Object> key(UserContext user, Subject subject) {
        return List.of(user.person(), subject.key());
    }

    boolean isRunning(UserContext user, Subject subject) {
        CompletableFuture<String> job = jobs.get(key(user, subject));
        return job != null && !job.isDone();
    }

    /// Why the model couldn't be asked; empty if it could. Reports each error once.
    String takeError(UserContext user, Subject subject) {
        CompletableFuture<String> job = jobs.get(key(user, subject));
        return job != null && job.isDone() && jobs.remove(key(user, subject), job) ? job.join() : "";
    }

    void start(UserContext user, Subject subject, LanguageModelClient model) {
        if (jobs.size() >= JOBS_MAX) {
            jobs.values().removeIf(CompletableFuture::isDone);
        }
        jobs.compute(
                key(user, subject),
                (_, running) -> running != null && !running.isDone()
                        ? running
                        : CompletableFuture.supplyAsync(() -> read(user, subject, model), Thread::startVirtualThread)
                                .exceptionally(_ -> "Onsite couldn't store the reading."));
    }

    /// Waits until the job is done, but only for a few seconds.
    void await(UserContext user, Subject subject) {
        Optional.ofNullable(jobs.get(key(user, subject)))
                .ifPresent(job -> job.copy()
                        .completeOnTimeout("", WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)
                        .join());
    }

    private String read(UserContext user, Subject subject, LanguageModelClient model) {
        Reading before = subject.reading(user.journal());
        if (before.status() != Reading.Status.UNREAD) {
            return "";
        }
        try {
            Optional<String> failure = readings.app().languageModels().exams().examine(model, ModelJob.GRADING);
            readings.replace(
                    user,
                    subject,
                    before,
                    failure.isPresent()
                            ? before.failed(failure.get())
                            : model.reader().read(before, model.server().model()));
            return "";
        } catch (Unavailable e) {
            return e.sentence();
        }
    }
}
