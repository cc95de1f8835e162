package onsite.labs.world;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/// Applies the servers' disk operations and the disk faults. In a [storage lab][LabSettings#isStorageLab], it also
/// counts every byte.
final class DiskOperationExecutor {
    private static final Pattern OFFSET = Pattern.compile("\\d{1,8}");

    final List<DiskEvent> uses = new ArrayList<>();
    private final SimulatedRun run;
    private final boolean counts;

    /// The disk's capacity in bytes during each full-disk fault.
    private final Map<Fault, Integer> capacities = new HashMap<>();

    DiskOperationExecutor(SimulatedRun run) {
        this.run = run;
        this.counts = run.settings.isStorageLab();
    }

    /// Returns the free bytes for the call that begins now; empty if the disk isn't full.
    OptionalInt room(SimulatedServer server) {
        Optional<Fault> full = active(Fault.Kind.FULL_DISK, server);
        if (full.isEmpty()) {
            return OptionalInt.empty();
        }
        int stored = server.disk.bytes();
        int capacity = capacities.computeIfAbsent(full.get(), it -> stored + it.amount());
        return OptionalInt.of(Math.max(0, capacity - stored));
    }

    private Optional<Fault> active(Fault.Kind kind, SimulatedServer server) {
        return run.faults.firstActive(run.now(), it -> it.hits(kind, server.name));
    }

    void count(SimulatedServer server, DiskEvent.Kind kind, String cause, int bytes) {
        if (counts) {
            uses.add(new DiskEvent(run.now(), kind, cause, bytes, server.disk.bytes(), server.disk.files()));
        }
    }

    /// Records a read. The driver has a copy of the files, and only reports how many bytes a call has read.
    void read(SimulatedServer server, ServerAction action) {
        if (counts) {
            count(server, DiskEvent.Kind.READ, server.cause, Integer.parseInt(action.target()));
            run.recording.stored(server, run.now(), action);
        }
    }

    void append(SimulatedServer server, ServerAction action) {
        String text = counts ? ascii(action) : action.text();
        server.disk.append(action.target(), text);
        count(server, DiskEvent.Kind.APPEND, server.cause, text.length());
    }

    void write(SimulatedServer server, ServerAction action) {
        if (!OFFSET.matcher(action.method()).matches()) {
            throw new ApiMisuseException(JsonValues.text(action.method()) + " isn't a valid file offset");
        }
        String text = ascii(action);
        server.disk.write(action.target(), Integer.parseInt(action.method()), text);
        count(server, DiskEvent.Kind.WRITE, server.cause, text.length());
    }

    /// Requires ASCII, because the languages count other characters differently.
    private static String ascii(ServerAction action) {
        String text = action.text();
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > Byte.MAX_VALUE) {
                throw new ApiMisuseException(
                        "%s can only hold ASCII, so that each character is one byte".formatted(action.target()));
            }
        }
        return text;
    }

    void renameOrDelete(SimulatedServer server, ServerAction action) {
        int before = server.disk.bytes();
        if (action.kind() == ServerAction.Kind.RENAME) {
            server.disk.rename(action.target(), action.text());
        } else {
            server.disk.delete(action.target());
        }
        count(server, DiskEvent.Kind.DISCARD, server.cause, before - server.disk.bytes());
    }

    void sync(SimulatedServer server) {
        server.disk.sync();
        count(server, DiskEvent.Kind.SYNC, server.cause, 0);
    }

    void crash(SimulatedServer server, Fault crash) {
        OptionalInt torn =
                active(Fault.Kind.TORN, server).stream().mapToInt(Fault::amount).findFirst();
        boolean reordered = active(Fault.Kind.REORDERED, server).isPresent();
        List<SimulatedDisk.Loss> losses = server.disk.crash(crash.kept(), reordered, torn);
        count(server, DiskEvent.Kind.CRASH, "", 0);
        run.recording.crashed(server, run.now(), crash.until());
        if (counts) {
            losses.forEach(loss -> run.recording.lost(server, run.now(), loss));
        }
    }
}
