// Returns in time, but lets the task go on.
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

final class Deadline {
    <T> Optional<T> call(Callable<T> task, long millis) throws Exception {
        var future = new FutureTask<>(task);
        Thread.startVirtualThread(future);
        try {
            return Optional.ofNullable(future.get(millis, TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        }
    }
}
