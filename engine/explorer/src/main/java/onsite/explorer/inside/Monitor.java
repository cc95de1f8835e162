package onsite.explorer.inside;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The lock of an object that `synchronized` takes, with the threads that wait for a `notify`.
final class Monitor {
    final Object object;
    final Clock clock = new Clock();
    final List<Worker> waiting = new ArrayList<>();

    @Nullable
    Worker owner;

    int depth;

    /// Where its owner took it.
    String where = "";

    Monitor(Object object) {
        this.object = object;
    }
}
