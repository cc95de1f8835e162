package onsite.runner.run;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.locks.LockSupport;

/// Reads a pipe in batches, by pausing after each short read. A harness writes a line for every test, and waking
/// a blocked reader costs it more time than running a small test.
final class BatchingInputStream extends FilterInputStream {
    private static final long PAUSE_NANOS = 1_000_000;

    /// A writer that sends this much at once could fill the pipe during a pause.
    private static final int SHORT_BYTES = 4 << 10;

    private boolean wasShort;

    BatchingInputStream(InputStream pipe) {
        super(pipe);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (wasShort) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        int count = in.read(bytes, offset, length);
        wasShort = count > 0 && count < Math.min(length, SHORT_BYTES);
        return count;
    }
}
