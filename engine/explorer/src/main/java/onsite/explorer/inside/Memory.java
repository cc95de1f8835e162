package onsite.explorer.inside;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The values that fields had. A thread may see an old value of a field that isn't volatile, unless
/// a lock, a volatile field or something like it tells it about the new one (JLS §17.4.5).
///
/// A thread that reads an old value keeps reading it until it has to see the new one, as if the
/// compiler had moved the read out of a loop. It never goes back to a value before one that it has
/// read, although Java would allow that.
final class Memory {
    private final Search search;
    private final Map<Location, List<Write>> writes = new HashMap<>();
    private final Map<Location, Map<Worker, View>> views = new HashMap<>();

    Memory(Search search) {
        this.search = search;
    }

    /// @param thread -1 for a value that every thread knows
    private record Write(@Nullable Object value, int thread, int time, String where) {
        boolean happenedBefore(Worker reader) {
            return thread < 0 || reader.clock.of(thread) >= time;
        }
    }

    /// @param write the index of the one that was read last
    /// @param old whether there was a newer one
    private record View(int write, boolean old) {}

    /// What a thread read.
    ///
    /// @param missed where a newer value was written; empty if this is the newest
    record Read(@Nullable Object value, String missed) {}

    /// @param old the value that it replaces
    void write(Worker writer, Access access, @Nullable Object old, @Nullable Object value) {
        List<Write> all = writes.computeIfAbsent(access.location(), _ -> new ArrayList<>());
        if (all.isEmpty()) {
            all.add(new Write(old, -1, 0, ""));
        }
        int thread = writer.initializing > 0 ? -1 : writer.index;
        all.add(new Write(value, thread, writer.clock.of(writer.index), access.where()));
    }

    /// @param newest what is in memory
    Read read(Worker reader, Access access, @Nullable Object newest) {
        List<Write> all = writes.getOrDefault(access.location(), List.of());
        int last = all.size() - 1;
        int oldest = last;
        while (oldest > 0 && !all.get(oldest).happenedBefore(reader)) {
            oldest--;
        }
        if (oldest == last) {
            return new Read(newest, "");
        }
        Map<Worker, View> seen = views.computeIfAbsent(access.location(), _ -> new HashMap<>());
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
