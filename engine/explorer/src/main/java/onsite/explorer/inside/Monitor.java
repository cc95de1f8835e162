package onsite.explorer.inside;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A simulated intrinsic lock, with the threads that wait for a `notify`.
final class Monitor {
    final Object object;
    final Clock clock = new Clock();
    final List<Worker> waiting = new ArrayList<>();

    @Nullable
    Worker owner;

    int depth;

    /// The source location where the owner acquired it.
    String where = "";

    Monitor(Object object) {
        this.object = object;
    }
}
