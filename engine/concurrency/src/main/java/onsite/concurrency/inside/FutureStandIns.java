package onsite.concurrency.inside;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Like [StandIns], for methods of `CompletableFuture` that use the common pool: each task gets a
/// thread of its own instead.
public final class FutureStandIns {
    private FutureStandIns() {}

    private static Executor threads() {
        return task -> ControlledExecution.current.threads.pooled(task).start();
    }

    static <T> CompletableFuture<T> supplyAsync(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, threads());
    }

    static CompletableFuture<Void> runAsync(Runnable task) {
        return CompletableFuture.runAsync(task, threads());
    }

    public static <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, long time, TimeUnit unit) {
        return late(future, unit.toNanos(time), () -> future.completeExceptionally(new TimeoutException()));
    }

    public static <T> CompletableFuture<T> completeOnTimeout(
            CompletableFuture<T> future, T value, long time, TimeUnit unit) {
        return late(future, unit.toNanos(time), () -> future.complete(value));
    }

    private static <T> CompletableFuture<T> late(CompletableFuture<T> future, long nanos, Runnable end) {
        ThreadOperations threads = ControlledExecution.current.threads;
        threads.later(nanos, future::isDone, end);
        return future;
    }

    public static <T, R> CompletableFuture<R> thenApplyAsync(CompletableFuture<T> future, Function<T, R> task) {
        return future.thenApplyAsync(task, threads());
    }

    public static <T> CompletableFuture<Void> thenAcceptAsync(CompletableFuture<T> future, Consumer<T> task) {
        return future.thenAcceptAsync(task, threads());
    }

    public static <T> CompletableFuture<Void> thenRunAsync(CompletableFuture<T> future, Runnable task) {
        return future.thenRunAsync(task, threads());
    }

    public static <T, R> CompletableFuture<R> thenComposeAsync(
            CompletableFuture<T> future, Function<T, CompletionStage<R>> task) {
        return future.thenComposeAsync(task, threads());
    }

    public static <T, U, R> CompletableFuture<R> thenCombineAsync(
            CompletableFuture<T> future, CompletionStage<U> other, BiFunction<T, U, R> task) {
        return future.thenCombineAsync(other, task, threads());
    }

    public static <T, R> CompletableFuture<R> handleAsync(
            CompletableFuture<T> future, BiFunction<T, Throwable, R> task) {
        return future.handleAsync(task, threads());
    }

    public static <T> CompletableFuture<T> whenCompleteAsync(
            CompletableFuture<T> future, BiConsumer<T, Throwable> task) {
        return future.whenCompleteAsync(task, threads());
    }
}
