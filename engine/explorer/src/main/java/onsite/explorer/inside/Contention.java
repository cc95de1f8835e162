package onsite.explorer.inside;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Learns which accesses matter for the order of threads. Interrupting a thread before an access
/// can change a result only if other threads use the same memory, and no lock keeps them apart.
/// Everything else needs no choice, which leaves few orders to try.
///
/// Lives as long as the exploration of one program: what it learned in one run counts in the next.
final class Contention {
    private final Set<Place> contested;
    private final Map<Location, Use> uses = new HashMap<>();
    private boolean grew;

    /// A line that uses something with this name.
    private record Place(String where, String name) {}

    private static final class Use {
        final Set<Place> places = new HashSet<>();
        final int firstThread;
        boolean severalThreads;
        boolean written;

        /// Whether all of its places count as contested.
        boolean isKnown;

        /// Locks that every thread had when it was here; null if nobody was.
        @Nullable
        List<Object> locks;

        Use(int firstThread) {
            this.firstThread = firstThread;
        }

        boolean isContested() {
            return severalThreads && written && (locks == null || locks.isEmpty());
        }

        @SuppressWarnings("ReferenceEquality") // two locks can be equal
        void protectedBy(Worker worker) {
            if (locks == null) {
                locks = Locks.heldBy(worker);
            } else if (!locks.isEmpty()) {
                List<Object> held = Locks.heldBy(worker);
                locks.removeIf(lock -> held.stream().noneMatch(each -> each == lock));
            }
        }
    }

    Contention() {
        this(Set.of());
    }

    private Contention(Set<Place> contested) {
        this.contested = new HashSet<>(contested);
    }

    /// What it knows now, to run an order again.
    Contention copy() {
        return new Contention(contested);
    }

    /// A new run has new objects.
    void beginRun() {
        uses.clear();
        grew = false;
    }

    /// Whether the last run showed that more accesses matter. It then has to be repeated.
    boolean grew() {
        return grew;
    }

    boolean matters(Access access, Worker worker) {
        var place = new Place(access.where(), access.name());
        Use use = uses.computeIfAbsent(access.location(), _ -> new Use(worker.index));
        boolean isNew = use.places.add(place);
        use.severalThreads |= use.firstThread != worker.index;
        use.written |= access.writes();
        use.protectedBy(worker);
        if (use.isContested() && (isNew || !use.isKnown)) {
            use.isKnown = true;
            grew |= contested.addAll(use.places);
        }
        return contested.contains(place);
    }
}
