package onsite.app.group.workers;

import java.util.Optional;
import java.util.function.Supplier;
import onsite.app.platform.text.BadInputException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The worker inside a server. It starts in the background, so that no page waits for it.
public final class EmbeddedWorker implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(EmbeddedWorker.class);

    private Optional<JudgeWorker> worker = Optional.empty();
    private boolean closed;

    private EmbeddedWorker() {}

    /// @param prepare may take long; see [JudgeWorker#of]
    public static EmbeddedWorker start(Supplier<JudgeWorker> prepare) {
        var own = new EmbeddedWorker();
        Thread.ofPlatform().daemon().name("starting-worker").start(() -> own.run(prepare));
        return own;
    }

    private void run(Supplier<JudgeWorker> prepare) {
        try {
            adopt(prepare.get());
        } catch (BadInputException e) {
            log.warn("{} Until then, submissions wait for another worker.", e.getMessage());
        } catch (RuntimeException e) {
            log.error("this server can't judge, so submissions wait for another worker", e);
        }
    }

    private synchronized void adopt(JudgeWorker prepared) {
        if (!closed) {
            worker = Optional.of(prepared.start());
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        worker.ifPresent(JudgeWorker::close);
    }
}
