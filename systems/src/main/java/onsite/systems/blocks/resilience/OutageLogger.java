package onsite.systems.blocks.resilience;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Logs one line when something starts to fail, and one when it works again. A line for every
/// failure would bury the first one, which is the one that tells you why. Thread-safe.
public final class OutageLogger {
    private final String what;
    private final Consumer<String> log;
    private final AtomicBoolean failing = new AtomicBoolean();

    /// @param what begins both sentences, such as `PostgreSQL` or `Saving counts`
    public OutageLogger(String what) {
        this(what, System.err::println);
    }

    OutageLogger(String what, Consumer<String> log) {
        this.what = what;
        this.log = log;
    }

    public void failed(String why) {
        if (failing.compareAndSet(false, true)) {
            log.accept(what + " is failing: " + why.lines().findFirst().orElse(""));
        }
    }

    public void failed(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        failed(cause.getMessage() == null ? cause.toString() : cause.getMessage());
    }

    public void succeeded() {
        if (failing.get() && failing.compareAndSet(true, false)) {
            log.accept(what + " works again.");
        }
    }
}
