import java.util.*;
import java.util.concurrent.*;
import java.util.function.Function;

final class ParallelMap {
    <T, R> List<R> apply(List<T> items, Function<T, R> work) throws Exception {
        List<CompletableFuture<R>> results = new ArrayList<>();
        List<Runnable> tasks = new ArrayList<>();
        for (T item : items) {
            var result = new CompletableFuture<R>();
            results.add(result);
            tasks.add(() -> {
                try {
                    result.complete(work.apply(item));
                } catch (Throwable e) {
                    result.completeExceptionally(e);
                }
            });
        }
        tasks.stream().map(Thread::new).forEach(Thread::start);
        return results.stream().map(CompletableFuture::join).toList();
    }
}
