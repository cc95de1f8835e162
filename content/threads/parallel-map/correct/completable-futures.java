// Starts a CompletableFuture for each item, and joins them in order.
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

final class ParallelMap {
    <T, R> List<R> apply(List<T> items, Function<T, R> work) {
        Executor threads = task -> new Thread(task).start(); // the common pool has too few
        List<CompletableFuture<R>> futures =
                items.stream()
                        .map(item -> CompletableFuture.supplyAsync(() -> work.apply(item), threads))
                        .toList();
        return futures.stream().map(CompletableFuture::join).toList();
    }
}
