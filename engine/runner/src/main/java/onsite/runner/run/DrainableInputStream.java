package onsite.runner.run;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A process's pipe that lets another thread wait until the reader has taken everything that was written so far.
///
/// A blocked read can't tell anybody that the pipe is empty, so this polls while the process lives. That also reads in
/// batches, like [BatchingInputStream].
final class DrainableInputStream extends FilterInputStream {
    private static final long NAP_NANOS_MIN = 1_000_000;
    private static final long NAP_NANOS_MAX = 16_000_000;

    /// A program that never stops printing never lets the pipe run empty.
    private static final long DRAIN_MILLIS_MAX = 200;

    private final BooleanSupplier isAlive;
    private final AtomicReference<@Nullable CountDownLatch> drained = new AtomicReference<>();

    DrainableInputStream(InputStream pipe, BooleanSupplier isAlive) {
        super(pipe);
        this.isAlive = isAlive;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        for (long nap = NAP_NANOS_MIN; isAlive.getAsBoolean(); nap = Math.min(2 * nap, NAP_NANOS_MAX)) {
            // Look for a waiter first, so that the pipe is checked after they began to wait.
            CountDownLatch waiter = drained.get();
            if (in.available() > 0) {
                break;
            }
            if (waiter != null) {
                waiter.countDown();
            }
            LockSupport.parkNanos(nap);
        }
        return in.read(bytes, offset, length);
    }

    /// @param reader the thread that reads this stream
    /// @return false if the reader didn't get there soon, or the process has ended
    boolean awaitDrained(Thread reader) throws InterruptedException {
        var waiter = new CountDownLatch(1);
        drained.set(waiter);
        LockSupport.unpark(reader);
        return isAlive.getAsBoolean() && waiter.await(DRAIN_MILLIS_MAX, TimeUnit.MILLISECONDS);
    }
}
