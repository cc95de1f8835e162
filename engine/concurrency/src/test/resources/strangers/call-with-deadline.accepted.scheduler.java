import java.util.*;
import java.util.concurrent.*;
class Deadline {
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService pool = Executors.newCachedThreadPool();
    <T> Optional<T> call(Callable<T> task, long millis) throws Exception {
        Future<T> f = pool.submit(task);
        ScheduledFuture<?> late = timer.schedule(() -> f.cancel(true), millis, TimeUnit.MILLISECONDS);
        try { return Optional.of(f.get()); }
        catch (CancellationException e) { return Optional.empty(); }
        finally { late.cancel(false); }
    }
}
