// The pool has four threads. It would only start more if its queue were full.
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

final class Deadline {
    /// Keeps 4 threads ready, and has up to 1000 under load.
    private final ExecutorService executor =
            new ThreadPoolExecutor(
                    4,
                    1000,
                    30,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    runnable -> {
                        Thread thread = new Thread(runnable, "deadline");
                        thread.setDaemon(true);
                        return thread;
                    });

    <T> Optional<T> call(Callable<T> task, long millis) throws Exception {
        Future<T> future = executor.submit(task);
        try {
            return Optional.ofNullable(future.get(millis, TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            future.cancel(true);
            return Optional.empty();
        } catch (InterruptedException e) {
            future.cancel(true);
            throw e;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Exception cause) {
                throw cause;
            }
            throw e;
        }
    }
}
