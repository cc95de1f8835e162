// invokeAll has a timeout, and cancels what isn't done by then.
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

final class Deadline {
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    <T> Optional<T> call(Callable<T> task, long millis) throws Exception {
        Future<T> future =
                threads.invokeAll(List.of(task), millis, TimeUnit.MILLISECONDS).getFirst();
        return future.isCancelled() ? Optional.empty() : Optional.ofNullable(future.get());
    }
}
