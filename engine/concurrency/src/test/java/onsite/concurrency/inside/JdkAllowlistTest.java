package onsite.concurrency.inside;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What would escape our scheduler is refused by name.
class JdkAllowlistTest {
    private static final String WHERE = "Pool.java:7";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "java/util/concurrent/ForkJoinPool     | commonPool     | () | ForkJoinPool.commonPool",
                "java/util/concurrent/RecursiveTask    | fork           | () | RecursiveTask.fork",
                "java/util/Set                         | parallelStream | () | Set.parallelStream",
                "java/util/Arrays                      | parallelSort   | () | Arrays.parallelSort",
                "java/util/concurrent/CompletionStage  | thenRunAsync   | () | CompletionStage.thenRunAsync",
                "java/util/concurrent/CompletableFuture| orTimeout      | (JLjava/util/concurrent/TimeUnit;)"
                        + " | CompletableFuture.orTimeout with a timeout",
                "java/util/concurrent/CyclicBarrier    | await          | (JLjava/util/concurrent/TimeUnit;)"
                        + " | CyclicBarrier.await with a timeout",
                "java/time/LocalTime                   | now            | () | LocalTime.now",
                "java/lang/invoke/MethodHandles$Lookup | findVirtual    | () | MethodHandles.Lookup.findVirtual",
                "java/util/Timer                       | <init>         | () | Timer"
            })
    void namesWhatItCannotControl(String owner, String method, String types, String name) {
        assertThatThrownBy(() -> JdkAllowlist.check(owner, method, types, WHERE))
                .isInstanceOf(UnsupportedConstruct.class)
                .hasMessage(WHERE + "\t" + name);
    }

    @ParameterizedTest
    @CsvSource({
        "java/util/concurrent/TimeUnit, toNanos, (J)",
        "java/util/concurrent/CompletableFuture, thenRunAsync, (Ljava/util/concurrent/Executor;)",
        "java/util/concurrent/ThreadPoolExecutor, <init>, (IIJLjava/util/concurrent/TimeUnit;)",
        "java/util/HashMap, put, ()",
        "BoundedQueue, now, ()"
    })
    void allowsTheRest(String owner, String method, String types) {
        assertThatCode(() -> JdkAllowlist.check(owner, method, types, WHERE)).doesNotThrowAnyException();
    }
}
