package onsite.concurrency.inside;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A simulated intrinsic lock, with the threads that wait for a `notify`.
final class Monitor {
    final Object object;
    final VectorClock clock = new VectorClock();
    final List<SimulatedThread> waiting = new ArrayList<>();

    @Nullable
    SimulatedThread owner;

    int depth;

    /// The source location where the owner acquired it.
    String where = "";

    Monitor(Object object) {
        this.object = object;
    }
}
