package onsite.app.platform.submissions;

import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import onsite.app.platform.store.PersonId;

/// Runs work that isn't a submission on this server, one task at a time. Each person can have one task here, and only
/// a few can wait in all. Thread-safe.
public final class SideTaskQueue {
    private static final int WAITING_MAX = 4;

    private final Set<PersonId> waiting = ConcurrentHashMap.newKeySet();

    /// Its thread ends when it's idle, so nobody has to close it.
    private final ExecutorService thread;

    public SideTaskQueue(String threadName) {
        thread = new ThreadPoolExecutor(
                0,
                1,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(WAITING_MAX),
                Thread.ofPlatform().daemon().name(threadName).factory());
    }

    /// Blocks until the task has run.
    ///
    /// @throws RejectedExecutionException if too many tasks are waiting, or one of this person's
    public <T> T run(PersonId person, Callable<T> task) throws ExecutionException, InterruptedException {
        if (!waiting.add(person)) {
            throw new RejectedExecutionException("another of their tasks is waiting");
        }
        try {
            return thread.submit(task).get();
        } finally {
            waiting.remove(person);
        }
    }
}
