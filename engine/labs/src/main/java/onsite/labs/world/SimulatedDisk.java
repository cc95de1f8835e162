package onsite.labs.world;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;

/// A server's simulated disk, which tracks the writes that would survive a crash.
final class SimulatedDisk {
    private static final int BYTES_MAX = 2 << 20;

    /// A write that a crash lost, fully or partly.
    ///
    /// @param saved how many of its `bytes` reached the disk
    record Loss(String file, int saved, int bytes) {}

    private static final class File {
        final StringBuilder synced = new StringBuilder();
        String name;

        /// Includes unsynced writes.
        int length;

        File(String name) {
            this.name = name;
        }
    }

    private record Write(File file, int offset, String text, boolean appends) {
        /// Applies the write. A gap before it is filled with spaces.
        void copyTo(StringBuilder content, int bytes) {
            content.repeat(' ', Math.max(0, offset - content.length()));
            content.replace(offset, offset + bytes, text.substring(0, bytes));
        }

        /// Returns how many bytes survive a torn write. The tear falls within the changed bytes, because it
        /// would be invisible anywhere else.
        int torn(int thousandths) {
            int first = 0;
            int last = text.length() - 1;
            while (first < last && !changes(first)) {
                first++;
            }
            while (first < last && !changes(last)) {
                last--;
            }
            long tear = first + (last + 1L - first) * thousandths / 1_000;
            return first < last ? Math.clamp(tear, first + 1, last) : 0;
        }

        private boolean changes(int place) {
            int at = offset + place;
            char old = at < file.synced.length() ? file.synced.charAt(at) : ' ';
            return appends || text.charAt(place) != old;
        }
    }

    private final Map<String, File> files = new LinkedHashMap<>();
    private final List<Write> unsynced = new ArrayList<>();
    private int bytes;

    void append(String name, String text) {
        File file = files.computeIfAbsent(name, File::new);
        add(new Write(file, file.length, text, true));
    }

    void write(String name, int offset, String text) {
        add(new Write(files.computeIfAbsent(name, File::new), offset, text, false));
    }

    private void add(Write write) {
        int growth = Math.max(0, write.offset + write.text.length() - write.file.length);
        if (bytes + growth > BYTES_MAX) {
            throw new ApiMisuseException("its disk is full, with more than 2 MiB");
        }
        unsynced.add(write);
        write.file.length += growth;
        bytes += growth;
    }

    void sync() {
        unsynced.forEach(write -> write.copyTo(write.file.synced, write.text.length()));
        unsynced.clear();
    }

    /// @param kept how many unsynced writes survive: the first ones of each file, or the last ones overall if
    ///     `reordered`
    /// @param torn how many thousandths of one more write survive
    List<Loss> crash(int kept, boolean reordered, OptionalInt torn) {
        int[] saved = reordered ? lastOnes(kept, torn) : firstOnes(kept, torn);
        var losses = new ArrayList<Loss>();
        for (int i = 0; i < saved.length; i++) {
            Write write = unsynced.get(i);
            if (saved[i] > 0) {
                write.copyTo(write.file.synced, saved[i]);
            }
            if (saved[i] < write.text.length()) {
                losses.add(new Loss(write.file.name, saved[i], write.text.length()));
            }
        }
        unsynced.clear();
        files.values().forEach(file -> file.length = file.synced.length());
        bytes = files.values().stream().mapToInt(file -> file.length).sum();
        return losses;
    }

    private int[] firstOnes(int kept, OptionalInt torn) {
        int[] saved = new int[unsynced.size()];
        var counts = new HashMap<File, Integer>();
        for (int i = 0; i < saved.length; i++) {
            Write write = unsynced.get(i);
            saved[i] = saved(write, counts.merge(write.file, 1, Integer::sum) - 1, kept, torn);
        }
        return saved;
    }

    /// Keeps the last writes, except that an append never survives without the earlier appends to its file.
    private int[] lastOnes(int kept, OptionalInt torn) {
        int[] saved = new int[unsynced.size()];
        var continued = new HashSet<File>();
        for (int i = saved.length - 1; i >= 0; i--) {
            Write write = unsynced.get(i);
            saved[i] = write.appends && continued.contains(write.file)
                    ? write.text.length()
                    : saved(write, saved.length - 1 - i, kept, torn);
            if (write.appends && saved[i] > 0) {
                continued.add(write.file);
            }
        }
        return saved;
    }

    /// @param place in the order in which the disk saves writes
    private static int saved(Write write, int place, int kept, OptionalInt torn) {
        if (place == kept && torn.isPresent()) {
            return write.torn(torn.getAsInt());
        }
        return place < kept ? write.text.length() : 0;
    }

    /// Renames a file. The new name survives a crash, but earlier unsynced writes may not.
    void rename(String name, String to) {
        File file = files.remove(name);
        if (file == null) {
            throw new ApiMisuseException("there's no file " + name + " to rename");
        }
        delete(to);
        file.name = to;
        files.put(to, file);
    }

    void delete(String name) {
        File file = files.remove(name);
        if (file != null) {
            bytes -= file.length;
            unsynced.removeIf(write -> write.file.equals(file));
        }
    }

    boolean hasUnsynced() {
        return !unsynced.isEmpty();
    }

    int unsyncedWrites() {
        return unsynced.size();
    }

    int bytes() {
        return bytes;
    }

    int files() {
        return files.size();
    }

    Map<String, String> content() {
        var texts = new HashMap<File, StringBuilder>();
        files.values().forEach(file -> texts.put(file, new StringBuilder(file.synced)));
        for (Write write : unsynced) {
            write.copyTo(Objects.requireNonNull(texts.get(write.file)), write.text.length());
        }
        var content = new LinkedHashMap<String, String>();
        files.forEach((name, file) -> content.put(name, String.valueOf(texts.get(file))));
        return content;
    }
}
