// Everyone runs the same FutureTask, which runs only once.
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

final class SingleFlight<K, V> {
    private final ConcurrentMap<K, FutureTask<V>> loads = new ConcurrentHashMap<>();

    V get(K key, Supplier<V> load) throws InterruptedException {
        FutureTask<V> task =
                loads.computeIfAbsent(key, _ -> new FutureTask<>(() -> loadAndForget(key, load)));
        task.run();
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }

    private V loadAndForget(K key, Supplier<V> load) {
        try {
            return load.get();
        } finally {
            loads.remove(key);
        }
    }
}
