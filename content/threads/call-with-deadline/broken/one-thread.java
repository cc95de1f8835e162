// One thread runs all tasks, so a fast one waits behind a slow one.
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

final class Deadline {
    private final ExecutorService executor = Executors.newSingleThreadExecutor();

    <T> Optional<T> call(Callable<T> task, long millis) throws Exception {
        Future<T> future = executor.submit(task);
        try {
            return Optional.ofNullable(future.get(millis, TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } finally {
            future.cancel(true);
        }
    }
}
