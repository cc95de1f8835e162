// Interrupts the task first and looks for a result then. A task that's late may still have one.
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
            thread.join(Duration.ofMillis(millis));
        } finally {
            thread.interrupt();
        }
        if (failure.get() != null) {
            throw new ExecutionException(failure.get());
        }
        return Optional.ofNullable(result.get());
    }
}
