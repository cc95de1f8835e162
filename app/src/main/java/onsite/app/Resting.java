package onsite.app;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Gives memory back once the server has nothing to do. The JVM only collects when it needs room,
/// so it would keep the tests of every problem, and the garbage of every verdict, all night.
final class Resting {
    private static final int LOOK_SECONDS = 30;

    private final LongSupplier collections;
    private final Runnable release;
    private long seen = -1;
    private long released = -1;

    /// @param collections how often the JVM has collected; if that stays the same, it's resting
    Resting(LongSupplier collections, Runnable release) {
        this.collections = collections;
        this.release = release;
    }

    /// Until the program ends.
    static void watch() {
        var resting = new Resting(Resting::collections, Resting::collect);
        var _ = Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("resting").factory())
                .scheduleWithFixedDelay(resting::look, LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS);
    }

    /// Releases once for each rest.
    void look() {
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

    /// Twice, because the JVM measures a soft reference's age up to the collection before.
    private static void collect() {
        System.gc();
        System.gc();
    }
}
