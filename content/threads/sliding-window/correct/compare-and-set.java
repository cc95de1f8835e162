// Replaces the list with compareAndSet. Don't ship it: every call copies the whole list.
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

final class CallLimit {
    private final AtomicReference<List<Long>> calls = new AtomicReference<>(List.of());
    private final int limit;
    private final long windowMillis;
    private final LongSupplier clock;

    CallLimit(int limit, long windowMillis, LongSupplier clock) {
        this.limit = limit;
        this.windowMillis = windowMillis;
        this.clock = clock;
    }

    boolean tryCall() {
        while (true) {
            List<Long> old = calls.get();
            long now = clock.getAsLong();
            var next = new ArrayList<>(old);
            next.removeIf(call -> call <= now - windowMillis);
            if (next.size() == limit) {
                return false;
            }
            next.add(now);
            if (calls.compareAndSet(old, next)) {
                return true;
            }
        }
    }
}
