package onsite.app.admin.jvm;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Triggers garbage collection once the server is idle. The JVM only collects when it needs space, so it would
/// otherwise hold cached tests and the garbage from judging all night.
public final class IdleGarbageCollector {
    private static final int LOOK_SECONDS = 30;

    private final LongSupplier collections;
    private final Runnable release;
    private long seen = -1;
    private long released = -1;

    /// @param collections the JVM's garbage collection count; if it doesn't change, the server is idle
    public IdleGarbageCollector(LongSupplier collections, Runnable release) {
        this.collections = collections;
        this.release = release;
    }

    /// Polls on a daemon thread until the JVM exits.
    public static void watch() {
        var collector = new IdleGarbageCollector(IdleGarbageCollector::collections, IdleGarbageCollector::collect);
        var _ = Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("resting").factory())
                .scheduleWithFixedDelay(collector::poll, LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS);
    }

    /// Releases memory once per idle period.
    void poll() {
        long now = collections.getAsLong();
        if (now == seen && now != released) {
            release.run();
            released = collections.getAsLong();
        }
        seen = collections.getAsLong();
    }

    private static long collections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }

    /// Collects twice, because the JVM measures a soft reference's age as of the previous collection.
    private static void collect() {
        System.gc();
        System.gc();
    }
}
