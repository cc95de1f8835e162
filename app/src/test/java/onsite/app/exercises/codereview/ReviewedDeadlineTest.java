package onsite.app.exercises.codereview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import javax.tools.ToolProvider;
import onsite.codebase.review.ProgramUnderReview;
import onsite.codebase.review.ProgramUnderReview.Flaw;
import onsite.concurrency.KataCatalog;
import onsite.exercise.Language;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the Java versions of Call with a Deadline that a review offers as right, on cases that the kata doesn't test.
@Tag("slow")
final class ReviewedDeadlineTest {
    /// Never reached, so a version that waits out its deadline hangs.
    private static final long DEADLINE_MILLIS = Duration.ofDays(1).toMillis();

    @TempDir
    private Path folder;

    static List<String> rightVersions() {
        var katas = KataCatalog.read(Path.of("../content")).katas();
        return ReviewProgramPool.ofKatas(katas.values()).programs().stream()
                .filter(it -> it.exercise().slug().toString().equals("call-with-deadline"))
                .filter(it -> it.language() == Language.JAVA && it.flaw() == Flaw.NONE)
                .map(ProgramUnderReview::source)
                .toList();
    }

    @ParameterizedTest(name = "version {index}")
    @MethodSource("rightVersions")
    @Timeout(120)
    void aRightVersionHandlesFailuresNullAndInterrupts(String source) throws Exception {
        Path file = Files.writeString(folder.resolve("Deadline.java"), source);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", file.toString()))
                .isZero();
        try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            Class<?> deadline = loader.loadClass("Deadline");

            assertThat(call(deadline, () -> null)).as(source).isEqualTo(Optional.empty());
            assertFailuresReachTheCaller(deadline);
            assertAnInterruptCancelsTheTask(deadline);
        }
    }

    private static void assertFailuresReachTheCaller(Class<?> deadline) {
        assertThatThrownBy(() -> call(deadline, () -> {
                    throw new IllegalStateException("down");
                }))
                .hasRootCauseMessage("down");
        assertThatThrownBy(() -> call(deadline, () -> {
                    throw new StackOverflowError("too deep");
                }))
                .hasRootCauseMessage("too deep");
    }

    private static void assertAnInterruptCancelsTheTask(Class<?> deadline) throws InterruptedException {
        Thread caller = Thread.currentThread();
        var canceled = new CountDownLatch(1);
        Callable<String> endless = () -> {
            caller.interrupt();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException _) {
                canceled.countDown();
            }
            return "canceled";
        };

        assertThatThrownBy(() -> call(deadline, endless)).hasCauseInstanceOf(InterruptedException.class);
        canceled.await();
    }

    private static Object call(Class<?> deadline, Callable<?> task) throws ReflectiveOperationException {
        Constructor<?> constructor = deadline.getDeclaredConstructor();
        Method call = deadline.getDeclaredMethod("call", Callable.class, long.class);
        constructor.setAccessible(true);
        call.setAccessible(true);
        return call.invoke(constructor.newInstance(), task, DEADLINE_MILLIS);
    }
}
