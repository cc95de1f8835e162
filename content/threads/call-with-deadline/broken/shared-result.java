// Keeps the result in a field, so a caller may get another one's.
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;

final class Deadline {
    private volatile Object result;

    @SuppressWarnings("unchecked")
    <T> Optional<T> call(Callable<T> task, long millis) throws Exception {
        var failure = new AtomicReference<Throwable>();
        Thread thread =
                Thread.startVirtualThread(() -> {
                    try {
                        result = task.call();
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
        return Optional.ofNullable((T) result);
    }
}
