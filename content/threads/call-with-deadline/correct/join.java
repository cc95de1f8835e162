// Joins the thread with a timeout. The result counts only if the thread has ended.
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;

final class Deadline {
    <T> Optional<T> call(Callable<T> task, long millis) throws Exception {
        var result = new AtomicReference<T>();
        var failure = new AtomicReference<Throwable>();
        Thread thread =
                Thread.startVirtualThread(() -> {
                    try {
                        result.set(task.call());
                    } catch (Throwable e) {
                        failure.set(e);
                    }
                });
        try {
            if (!thread.join(Duration.ofMillis(millis))) {
                return Optional.empty();
            }
        } finally {
            thread.interrupt();
        }
        if (failure.get() != null) {
            throw new ExecutionException(failure.get());
        }
        return Optional.ofNullable(result.get());
    }
}
