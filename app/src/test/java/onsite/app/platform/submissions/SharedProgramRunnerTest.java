package onsite.app.platform.submissions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.store.StoreException;
import onsite.exercise.Language;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Timeout(60)
class SharedProgramRunnerTest {
    @Test
    void nobodyWaitsToHearWhichLanguagesRun(@TempDir Path home) {
        var nobodyOpens = new CountDownLatch(1);
        try (var shared = new SharedProgramRunner(
                () -> {
                    try {
                        nobodyOpens.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    throw new IllegalStateException("it can't be opened");
                },
                new UnsandboxedRunConsent(() -> new DataFolder(home), Map.of()))) {
            shared.open();
            assertThat(Language.CORE).allMatch(shared::canRun);

            nobodyOpens.countDown();
            assertThatThrownBy(shared::judge).isInstanceOf(IllegalStateException.class);
            assertThat(Language.CORE).allMatch(shared::canRun);
        }
    }

    @Test
    void aFailureToOpenDoesNotLast(@TempDir Path home) {
        var attempts = new AtomicInteger();
        try (var shared = new SharedProgramRunner(
                () -> {
                    throw new StoreException("attempt " + attempts.incrementAndGet());
                },
                new UnsandboxedRunConsent(() -> new DataFolder(home), Map.of()))) {
            assertThatThrownBy(shared::judge).hasMessage("attempt 1");
            assertThatThrownBy(shared::judge).hasMessage("attempt 2");
        }
    }

    @Test
    void anUnusableDataFolderIsASentenceWithoutAStackTrace(@TempDir Path home) {
        var logger = (Logger) LoggerFactory.getLogger(SharedProgramRunner.class);
        var heard = new ListAppender<ILoggingEvent>();
        heard.start();
        logger.addAppender(heard);
        var unusable = new StoreException("The folder can't be written.");
        try (var shared = new SharedProgramRunner(
                () -> {
                    throw unusable;
                },
                new UnsandboxedRunConsent(() -> new DataFolder(home), Map.of()))) {
            assertThatThrownBy(shared::judge).isSameAs(unusable);
            assertThat(heard.list).isEmpty();
        } finally {
            logger.detachAppender(heard);
        }
    }
}
