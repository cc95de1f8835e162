// Reads the clock before it locks. A slow thread records an old time, which expires too early.
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

final class CallLimit {
    private final List<Long> calls = new ArrayList<>();
    private final int limit;
    private final long windowMillis;
    private final LongSupplier clock;

    CallLimit(int limit, long windowMillis, LongSupplier clock) {
        this.limit = limit;
        this.windowMillis = windowMillis;
        this.clock = clock;
    }

    boolean tryCall() {
        long now = clock.getAsLong();
        synchronized (this) {
            calls.removeIf(call -> call <= now - windowMillis);
            return calls.size() < limit && calls.add(now);
        }
    }
}
