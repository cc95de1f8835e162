// A latch opens when the task ends, whether it returns or throws.
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

final class Deadline {
    private static final class Result<T> {
        T value;
        Throwable failure;
    }

    <T> Optional<T> call(Callable<T> task, long millis) throws Exception {
        var result = new Result<T>();
        var done = new CountDownLatch(1);
        Runnable work =
                () -> {
                    try {
                        result.value = task.call();
                    } catch (Throwable e) {
                        result.failure = e;
                    }
                    done.countDown();
                };
        Thread thread = Thread.ofVirtual().start(work);
        try {
            if (!done.await(millis, TimeUnit.MILLISECONDS)) {
                return Optional.empty();
            }
        } finally {
            thread.interrupt();
        }
        if (result.failure != null) {
            throw new ExecutionException(result.failure);
        }
        return Optional.ofNullable(result.value);
    }
}
