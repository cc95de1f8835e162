package onsite.concurrency.inside;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The events of one run, in order. Only recorded for runs that are shown to the user.
final class ExecutionTrace {
    final List<Event> events = new ArrayList<>();
    private final IdentityHashMap<Object, String> names = new IdentityHashMap<>();
    private final Map<String, Integer> namesakes = new HashMap<>();

    /// @param where the source location, such as `BoundedQueue.java:12`
    /// @param what the action, to follow the thread in a sentence, such as `reads 0`
    /// @param variable the variable read or written; may be empty
    /// @param value the variable's value afterward
    record Event(
            SimulatedThread thread,
            String where,
            String what,
            String variable,
            String value,
            Effect effect,
            @Nullable MemoryLocation location) {}

    enum Effect {
        NONE,
        READ,
        WRITE,
        /// An atomic read-modify-write, such as `incrementAndGet`.
        UPDATE
    }

    /// Truncates the trace.
    void endAt(int size) {
        events.subList(Math.min(size, events.size()), events.size()).clear();
    }

    /// Returns the events, minus those on memory that only one thread used and on arrays that nobody changed.
    ///
    /// @param stuck threads that wait forever; they count as users of the object they wait for
    List<Event> relevant(List<SimulatedThread> stuck) {
        Map<MemoryLocation, Set<SimulatedThread>> users = new HashMap<>();
        for (SimulatedThread worker : stuck) {
            if (worker.target != null) {
                users.computeIfAbsent(new MemoryLocation(worker.target, ""), _ -> new HashSet<>())
                        .add(worker);
            }
        }
        Set<MemoryLocation> written = new HashSet<>();
        for (Event event : events) {
            if (event.location != null) {
                users.computeIfAbsent(event.location, _ -> new HashSet<>()).add(event.thread);
                if (event.effect != Effect.READ
                        || !event.location.owner().getClass().isArray()) {
                    written.add(event.location);
                }
            }
        }
        return events.stream()
                .filter(event -> event.location == null
                        || written.contains(event.location)
                                && users.getOrDefault(event.location, Set.of()).size() > 1)
                .toList();
    }

    /// Adds an event, collapsing consecutive duplicates other than prints.
    void add(Event event) {
        boolean repeated = !events.isEmpty() && events.getLast().equals(event) && !event.what.startsWith("prints ");
        if (!repeated && events.size() < SearchLimits.EVENTS) {
            events.add(event);
        }
    }

    void add(SimulatedThread thread, String where, String what) {
        add(new Event(thread, where, what, "", "", Effect.NONE, null));
    }

    MemoryAccess element(MemoryLocation location, boolean writes, String where) {
        String array = name(location.owner());
        String name = (array.isEmpty() ? "element " : array) + "[" + location.part() + "]";
        return new MemoryAccess(location, name, MemoryAccess.Kind.SHARED, writes, where);
    }

    /// Returns a field's display name: `count`, or `accounts[0].balance` if it doesn't belong to the object under
    /// test.
    String field(MemoryAccess access) {
        String owner = name(access.location().owner());
        return owner.isEmpty() ? access.name() : owner + "." + access.name();
    }

    /// Remembers which field an object was read from. Locks, latches and the like are numbered if
    /// they share a name: `lock`, `lock#2`.
    void name(@Nullable Object value, String field) {
        if (value != null && !names.containsKey(value)) {
            boolean synchronizes =
                    value.getClass() == Object.class || ThreadSafety.of(value) == ThreadSafety.CONCURRENT;
            int number = synchronizes ? namesakes.merge(field, 1, Integer::sum) : 1;
            names.put(value, number == 1 ? field : field + "#" + number);
        }
    }

    String name(Object object) {
        return names.getOrDefault(object, "");
    }
}
