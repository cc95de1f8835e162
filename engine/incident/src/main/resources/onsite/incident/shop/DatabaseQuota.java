package shop;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.locks.LockSupport;

/// The database does a fixed amount of work each second, like one that is rented with a quota. All
/// servers share it. So a query that reads many rows takes as long on a fast computer as on a slow
/// one.
///
/// Work is counted in steps of SQLite's virtual machine; reading a row takes about three.
public final class DatabaseQuota {
    private static final long NANOS_PER_STEP = 1_000;
    private static final int STEPS_PER_CALL = 200;
    private static final long SLICE_NANOS = 4_000_000;
    private static final VarHandle LONGS =
            MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

    // Offsets in the file that all processes share.
    private static final int BOOKED_UNTIL = 0;
    private static final int BUSY_NANOS = 8;

    private final String url;
    private final ByteBuffer shared;

    public DatabaseQuota(Path folder) throws IOException {
        url =
                "jdbc:sqlite:"
                        + folder.resolve("shop.db")
                        + "?journal_mode=WAL&synchronous=OFF&busy_timeout=2000";
        try (var file =
                FileChannel.open(
                        folder.resolve("quota"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE)) {
            shared = file.map(FileChannel.MapMode.READ_WRITE, 0, 16);
        }
    }

    /// A connection whose work counts against the quota.
    public Connection connect() throws SQLException {
        Connection connection = connectWithoutQuota();
        org.sqlite.ProgressHandler.setHandler(connection, STEPS_PER_CALL, new Meter());
        return connection;
    }

    /// For an administrator.
    public Connection connectWithoutQuota() throws SQLException {
        return DriverManager.getConnection(url);
    }

    /// How long the database has worked so far.
    public long busyNanos() {
        return (long) LONGS.getVolatile(shared, BUSY_NANOS);
    }

    private final class Meter extends org.sqlite.ProgressHandler {
        private long owed;

        @Override
        protected int progress() {
            owed += STEPS_PER_CALL * NANOS_PER_STEP;
            if (owed >= SLICE_NANOS) {
                LockSupport.parkNanos(book(owed) - System.nanoTime());
                owed = 0;
            }
            return 0;
        }
    }

    /// Books the next free slice. That may lie a little in the past, which makes up for a thread
    /// that woke up late.
    ///
    /// @return when it ends
    private long book(long nanos) {
        LONGS.getAndAdd(shared, BUSY_NANOS, nanos);
        while (true) {
            long booked = (long) LONGS.getVolatile(shared, BOOKED_UNTIL);
            long end = Math.max(booked, System.nanoTime() - 2 * SLICE_NANOS) + nanos;
            if (LONGS.compareAndSet(shared, BOOKED_UNTIL, booked, end)) {
                return end;
            }
        }
    }
}
