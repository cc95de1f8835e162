package onsite.app.platform.submissions;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.text.Refusals;
import onsite.runner.RoundRobinUserQueue;

/// Runs work that isn't a submission on this server, such as a lesson's example or a recording. People take
/// turns, so somebody with several tasks delays only themselves. Thread-safe.
public final class SideTaskQueue {
    /// Allows for a reload or a second tab while somebody waits.
    private static final int PER_PERSON_MAX = 3;

    /// Each caller holds a request thread. This leaves three quarters of them for pages and verdicts.
    private static final int CALLERS_MAX = 500;

    /// Behind this many tasks, the wait takes seconds.
    private static final int CROWD_PER_THREAD = 3;

    private final int perPersonMax;
    private final int callersMax;

    /// A person appears once for each call that hasn't returned.
    private final List<PersonId> callers = new ArrayList<>();

    private final Map<Object, FutureTask<?>> unfinished = new HashMap<>();
    private final RoundRobinUserQueue<Runnable> turns = new RoundRobinUserQueue<>();

    /// They end when they're idle, so nobody has to close them.
    private final ThreadPoolExecutor threads;

    SideTaskQueue(String threadName, int threadCount, int perPersonMax, int callersMax) {
        this.perPersonMax = perPersonMax;
        this.callersMax = callersMax;
        threads = new ThreadPoolExecutor(
                threadCount,
                threadCount,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name(threadName).factory());
        threads.allowCoreThreadTimeOut(true);
    }

    /// The queue that all features share. It leaves half of the cores free for verdicts.
    public static SideTaskQueue forServer() {
        int threadCount = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        return new SideTaskQueue("side-tasks", threadCount, PER_PERSON_MAX, CALLERS_MAX);
    }

    /// Blocks until the task has run.
    ///
    /// @throws RefusalException if too many calls are waiting, or too many of this person's
    public <T> T run(PersonId person, Callable<T> task) throws ExecutionException, InterruptedException {
        return runShared(person, new Object(), task);
    }

    /// Like [#run], for work that the caller would rather skip than wait for.
    ///
    /// @return empty if a line has formed
    public <T> Optional<T> runUnlessCrowded(PersonId person, Callable<T> task)
            throws ExecutionException, InterruptedException {
        if (!enterUnlessCrowded(person)) {
            return Optional.empty();
        }
        return Optional.of(await(person, new Object(), task));
    }

    /// Like [#run], but if a task with an equal key is waiting or running, it returns that task's result.
    ///
    /// @param key equal keys always go with the same type of result
    public <T> T runShared(PersonId person, Object key, Callable<T> task)
            throws ExecutionException, InterruptedException {
        enter(person);
        return await(person, key, task);
    }

    @SuppressWarnings("unchecked")
    private <T> T await(PersonId person, Object key, Callable<T> task) throws ExecutionException, InterruptedException {
        try {
            return (T) findOrStart(person, key, task).get();
        } finally {
            leave(person);
        }
    }

    private synchronized void enter(PersonId person) {
        if (Collections.frequency(callers, person) >= perPersonMax) {
            throw Refusals.tooMany("Busy", "Onsite is still working on your earlier runs. Try again in a moment.");
        }
        if (callers.size() >= callersMax) {
            throw Refusals.tooMany("Busy", callersMax + " runs are already waiting. Try again in a moment.");
        }
        callers.add(person);
    }

    private synchronized boolean enterUnlessCrowded(PersonId person) {
        boolean isCrowded = unfinished.size() >= CROWD_PER_THREAD * threads.getCorePoolSize()
                || Collections.frequency(callers, person) >= perPersonMax
                || callers.size() >= callersMax;
        if (!isCrowded) {
            callers.add(person);
        }
        return !isCrowded;
    }

    private synchronized void leave(PersonId person) {
        callers.remove(person);
    }

    private synchronized FutureTask<?> findOrStart(PersonId person, Object key, Callable<?> task) {
        FutureTask<?> earlier = unfinished.get(key);
        if (earlier != null) {
            return earlier;
        }
        FutureTask<?> started = new FutureTask<>(() -> {
            try {
                return task.call();
            } finally {
                forget(key);
            }
        });
        unfinished.put(key, started);
        turns.add(String.valueOf(person.n()), started);
        threads.execute(() -> turns.next().orElseThrow().run());
        return started;
    }

    private synchronized void forget(Object key) {
        unfinished.remove(key);
    }
}
