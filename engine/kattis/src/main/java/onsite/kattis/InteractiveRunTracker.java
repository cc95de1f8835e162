package onsite.kattis;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import onsite.kattis.InteractiveRun.Side;

/// Tracks who wrote last and who exited first in an interactive run.
///
/// Both may exit within microseconds, and the OS reports exits in any order. So this records the causal order: an exit
/// is recorded before the other side sees EOF, so its reaction always comes second. Thread-safe.
final class InteractiveRunTracker {
    /// The grace period for a validator that wrote last to exit.
    private static final long PARTING_MILLIS = 500;

    private final AtomicReference<Side> first = new AtomicReference<>(Side.NOBODY);
    private final AtomicReference<Side> last = new AtomicReference<>(Side.NOBODY);
    private final CompletableFuture<Integer> validator = new CompletableFuture<>();

    void spoke(Side side) {
        last.set(side);
    }

    /// Completes with the validator's exit status.
    CompletableFuture<Integer> validator() {
        return validator;
    }

    /// Call before the submission sees EOF.
    void validatorEnded(int status) {
        first.compareAndSet(Side.NOBODY, Side.VALIDATOR);
        validator.complete(status);
    }

    /// Call before the validator sees EOF.
    ///
    /// A submission may crash on the validator's last message while the validator is still writing its reports. The
    /// validator's verdict is independent until it sees EOF, so it gets a grace period to exit first. One that is
    /// waiting for input just keeps waiting.
    void submissionEnded(int status) {
        if (status != 0 && last.get() != Side.SUBMISSION) {
            var _ = validator
                    .copy()
                    .completeOnTimeout(0, PARTING_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        }
        first.compareAndSet(Side.NOBODY, Side.SUBMISSION);
    }

    boolean validatorFirst() {
        return first.get() == Side.VALIDATOR;
    }

    Side lastWord() {
        return last.get();
    }
}
