package onsite.concurrency.inside;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Simulates stale reads. A thread may see an old value of a non-volatile field, unless the newer write happens-before
/// the read (JLS §17.4.5).
///
/// A thread that reads a stale value keeps reading it until it has to see the new one, as if the compiler had hoisted
/// the read out of a loop. It never goes back to a value older than one it has read, although Java would allow that.
final class StaleReadSimulator {
    private final ScheduleSearch search;
    private final Map<MemoryLocation, List<Write>> writes = new HashMap<>();
    private final Map<MemoryLocation, Map<SimulatedThread, View>> views = new HashMap<>();

    StaleReadSimulator(ScheduleSearch search) {
        this.search = search;
    }

    /// @param thread -1 for a write that's visible to every thread
    private record Write(@Nullable Object value, int thread, int time, String where) {
        boolean happenedBefore(SimulatedThread reader) {
            return thread < 0 || reader.clock.of(thread) >= time;
        }
    }

    /// @param write the index of the write that the thread read last
    /// @param old whether that read was stale
    private record View(int write, boolean old) {}

    /// The result of a read.
    ///
    /// @param missed the source location of the newer write; empty if the value is current
    record Read(@Nullable Object value, String missed) {}

    /// @param old the value that it replaces
    void write(SimulatedThread writer, MemoryAccess access, @Nullable Object old, @Nullable Object value) {
        List<Write> all = writes.computeIfAbsent(access.location(), _ -> new ArrayList<>());
        if (all.isEmpty()) {
            all.add(new Write(old, -1, 0, ""));
        }
        int thread = writer.initializing > 0 ? -1 : writer.index;
        all.add(new Write(value, thread, writer.clock.of(writer.index), access.where()));
    }

    /// @param newest the field's actual value
    Read read(SimulatedThread reader, MemoryAccess access, @Nullable Object newest) {
        List<Write> all = writes.getOrDefault(access.location(), List.of());
        int last = all.size() - 1;
        int oldest = last;
        while (oldest > 0 && !all.get(oldest).happenedBefore(reader)) {
            oldest--;
        }
        if (oldest == last) {
            return new Read(newest, "");
        }
        Map<SimulatedThread, View> seen = views.computeIfAbsent(access.location(), _ -> new HashMap<>());
        View view = seen.getOrDefault(reader, new View(0, false));
        int read = view.write;
        if (!view.old || view.write < oldest) {
            int options = last - Math.max(oldest, view.write) + 1;
            read = last - search.chooseValue(options);
            seen.put(reader, new View(read, read < last));
        }
        return read == last ? new Read(newest, "") : new Read(all.get(read).value, all.get(last).where);
    }
}
