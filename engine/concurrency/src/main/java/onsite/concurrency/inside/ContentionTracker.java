package onsite.concurrency.inside;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Lockset analysis that prunes the search. Preempting a thread before an access can change a result only if other
/// threads use the same memory and no common lock protects it. Other accesses aren't scheduling points, which leaves
/// few interleavings to try.
///
/// Lives as long as the exploration of one program, so findings carry over between runs.
final class ContentionTracker {
    private final Set<Place> contested;
    private final Map<MemoryLocation, Use> uses = new HashMap<>();
    private boolean grew;

    /// A source line and the variable or method that it accesses.
    private record Place(String where, String name) {}

    private static final class Use {
        final Set<Place> places = new HashSet<>();
        final int firstThread;
        boolean severalThreads;
        boolean written;

        /// Whether all its access sites are already marked as contended.
        boolean isKnown;

        /// The lockset: the locks held at every access so far; null before the first.
        @Nullable
        List<Object> locks;

        Use(int firstThread) {
            this.firstThread = firstThread;
        }

        boolean isContested() {
            return severalThreads && written && (locks == null || locks.isEmpty());
        }

        @SuppressWarnings("ReferenceEquality") // two locks can be equal
        void protectedBy(SimulatedThread worker) {
            if (locks == null) {
                locks = MonitorOperations.heldBy(worker);
            } else if (!locks.isEmpty()) {
                List<Object> held = MonitorOperations.heldBy(worker);
                locks.removeIf(lock -> held.stream().noneMatch(each -> each == lock));
            }
        }
    }

    ContentionTracker() {
        this(Set.of());
    }

    private ContentionTracker(Set<Place> contested) {
        this.contested = new HashSet<>(contested);
    }

    /// Copies the contended sites, so that an interleaving can be replayed.
    ContentionTracker copy() {
        return new ContentionTracker(contested);
    }

    /// Resets the per-object state, because each run creates new objects.
    void beginRun() {
        uses.clear();
        grew = false;
    }

    /// Whether the last run found new contended sites, in which case it must be repeated.
    boolean grew() {
        return grew;
    }

    boolean matters(MemoryAccess access, SimulatedThread worker) {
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
