package onsite.harness;

import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import onsite.exercise.Signature;
import org.jspecify.annotations.Nullable;

/// Measures upper and lower bounds on a test's heap usage, including its input.
///
/// The upper bound is the bytes *allocated* by all threads, which the JVM counts exactly. The lower bound is the peak
/// *live* heap after a full GC, sampled at even intervals of allocation. A late sample can only loosen the lower bound.
/// Neither bound includes stacks.
final class HeapMeter {
    private final com.sun.management.ThreadMXBean threads =
            (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final Signature signature;
    private final EntryPoint entry;

    HeapMeter(Signature signature, EntryPoint entry) {
        this.signature = signature;
        this.entry = entry;
    }

    /// @param allocated bytes
    /// @param live bytes; 0 if no sample was taken
    /// @param input the bytes that were allocated before the first call
    record Usage(long allocated, long live, long input) {}

    /// A test whose input is in memory.
    private interface Loaded {
        @Nullable
        Object run() throws InvocationTargetException;
    }

    /// @param looks the number of live heap samples, each of which forces a full GC; with 0 the test runs once,
    ///     otherwise twice
    /// @throws InvocationTargetException wraps whatever the submission threw
    Usage measure(byte[] test, int looks) throws InvocationTargetException, InterruptedException {
        long before = threads.getTotalThreadAllocatedBytes();
        Loaded loaded = load(test);
        long input = threads.getTotalThreadAllocatedBytes() - before;
        var _ = loaded.run();
        long allocated = threads.getTotalThreadAllocatedBytes() - before;
        return new Usage(allocated, looks == 0 ? 0 : live(test, allocated / (looks + 1)), input);
    }

    private Loaded load(byte[] test) {
        if (signature instanceof Signature.Function function) {
            EntryPoint.Prepared call = entry.read(function, test);
            return () -> entry.call(function, call);
        }
        EntryPoint.CallSequence sequence = entry.read((Signature.ClassOf) signature, test);
        var results = new ArrayList<@Nullable Object>(sequence.calls().size());
        return () -> {
            Object target = entry.construct(sequence.arguments());
            for (EntryPoint.Prepared call : sequence.calls()) {
                results.add(EntryPoint.call(target, call));
            }
            return results;
        };
    }

    private long live(byte[] test, long share) throws InvocationTargetException, InterruptedException {
        var sampler = new Sampler(share);
        var thread = new Thread(sampler, "looking");
        thread.setDaemon(true);
        thread.start();
        try {
            while (!sampler.begun) {
                Thread.onSpinWait();
            }
            var _ = load(test).run();
        } finally {
            sampler.over = true;
            thread.join();
        }
        return sampler.most;
    }

    /// Samples the live heap on its own thread.
    private final class Sampler implements Runnable {
        private final long share;
        private volatile boolean begun;
        private volatile boolean over;
        private volatile long most;

        Sampler(long share) {
            this.share = Math.max(1, share);
        }

        @Override
        public void run() {
            long base = live();
            long next = threads.getTotalThreadAllocatedBytes() + share;
            begun = true;
            while (!over) {
                if (threads.getTotalThreadAllocatedBytes() >= next) {
                    long found = live() - base;
                    most = Math.max(most, found);
                    next = threads.getTotalThreadAllocatedBytes() + share;
                } else {
                    Thread.onSpinWait();
                }
            }
        }

        private static long live() {
            System.gc();
            Runtime runtime = Runtime.getRuntime();
            return runtime.totalMemory() - runtime.freeMemory();
        }
    }
}
