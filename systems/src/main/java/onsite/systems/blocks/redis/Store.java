package onsite.systems.blocks.redis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The in-memory key-value store, with memory accounting and approximate LRU.
///
/// The keys are hashed into 4,096 slots. `SCAN` walks through them slot by slot: a key never changes its slot, so no
/// key is missed, whatever else is added or removed meanwhile. Each slot orders its keys by last use. To evict one, we
/// compare the oldest of five random slots, which finds a very old key without ordering all of them. Redis samples five
/// keys for the same reason.
///
/// Not thread-safe. Times are in milliseconds since 1970.
public final class Store {
    /// A value: a `String` or a [CollectionValue].
    private static final class Entry {
        final Object value;
        final long expiresAt;
        final long bytes;
        long usedAt;
        long changedAt;

        Entry(Object value, long expiresAt, long bytes) {
            this.value = value;
            this.expiresAt = expiresAt;
            this.bytes = bytes;
        }
    }

    public static final int SLOTS = 4096;
    static final long NEVER = Long.MAX_VALUE;

    /// The approximate JVM overhead per key.
    private static final int OVERHEAD_BYTES = 180;

    private static final int SAMPLES = 5;
    private static final SequencedMap<String, Entry> NO_KEYS = new LinkedHashMap<>();

    /// A slot gets a map of its own with its first key, so an empty store is cheap.
    private final List<SequencedMap<String, Entry>> slots = new ArrayList<>(Collections.nCopies(SLOTS, NO_KEYS));

    /// For each slot, when it last got a key that may have been missing before.
    private final long[] addedAt = new long[SLOTS];

    private long generation = ThreadLocalRandom.current().nextLong();
    private long uses;
    private long bytes;
    private int size;

    private static int slotNumber(String key) {
        return key.hashCode() * 0x9e3779b9 >>> 20; // or similar keys would share a slot
    }

    private Map<String, Entry> slot(String key) {
        return slots.get(slotNumber(key));
    }

    /// Returns the value unless it has expired, and marks it as used.
    @Nullable
    Object get(String key, long now) {
        Entry entry = slot(key).get(key);
        if (entry == null || entry.expiresAt <= now) {
            return null;
        }
        entry.usedAt = ++uses;
        return entry.value;
    }

    /// Marks a key as used.
    public void touch(String key, long now) {
        var _ = get(key, now);
    }

    /// When the key expires, or [#NEVER].
    long expiresAt(String key) {
        Entry entry = slot(key).get(key);
        return entry == null ? NEVER : entry.expiresAt;
    }

    /// Call it again whenever a container has changed: it may have grown.
    void put(String key, Object value, long expiresAt) {
        int number = slotNumber(key);
        if (slots.get(number).isEmpty()) {
            slots.set(number, new LinkedHashMap<>(4, 0.75f, true));
        }
        long valueBytes = value instanceof CollectionValue many
                ? many.bytes()
                : value.toString().length();
        var entry = new Entry(value, expiresAt, OVERHEAD_BYTES + key.length() + valueBytes);
        entry.usedAt = ++uses;
        entry.changedAt = uses;
        Entry before = slots.get(number).put(key, entry);
        if (before == null || before.expiresAt != NEVER) {
            addedAt[number] = uses;
        }
        bytes += entry.bytes - (before == null ? 0 : before.bytes);
        size += before == null ? 1 : 0;
    }

    /// A version that changes whenever the key does. `WATCH` notes it and `EXEC` compares it, so the store needn't
    /// track watchers.
    ///
    /// A deleted key leaves no trace, so its slot's version stands in for it. A new key in the same slot therefore
    /// causes a false conflict.
    public String version(String key, long now) {
        Entry entry = slot(key).get(key);
        return entry == null || entry.expiresAt <= now
                ? generation + " missing " + addedAt[slotNumber(key)]
                : generation + " " + entry.changedAt;
    }

    /// Changes the [#version] of every key. Call it when keys may have changed on another node.
    public void renewVersions() {
        generation++;
    }

    /// The keys in these slots whose value has this type, such as `zset`.
    public Stream<String> keys(int from, int to, String type) {
        return slots.subList(from, to).stream()
                .flatMap(slot -> slot.entrySet().stream())
                .filter(each -> KeyCommands.typeOf(each.getValue().value).equalsIgnoreCase(type))
                .map(Map.Entry::getKey);
    }

    public void remove(String key) {
        Entry entry = slot(key).remove(key);
        if (entry != null) {
            bytes -= entry.bytes;
            size--;
        }
    }

    /// Moves a key to another store, which may be this one.
    public void move(String key, Store target) {
        Entry entry = slot(key).get(key);
        if (entry != null && target != this) {
            remove(key);
            target.put(key, entry.value, entry.expiresAt);
        }
    }

    public int size() {
        return size;
    }

    /// The approximate memory use of keys and values.
    public long bytes() {
        return bytes;
    }

    /// @param from the first slot
    /// @param to the slot after the last one
    public Stream<String> keys(int from, int to) {
        return slots.subList(from, to).stream().flatMap(slot -> slot.keySet().stream());
    }

    /// The keys in these slots that have expired, but still need memory.
    public List<String> expired(int from, int to, long now) {
        var found = new ArrayList<String>();
        for (Map<String, Entry> slot : slots.subList(from, to)) {
            slot.forEach((key, entry) -> {
                if (entry.expiresAt <= now) {
                    found.add(key);
                }
            });
        }
        return found;
    }

    /// An approximately least recently used key. The store must not be empty.
    public String oldest() {
        String oldest = "";
        long usedAt = Long.MAX_VALUE;
        for (int samples = 0; samples < SAMPLES; ) {
            var first = slots.get(ThreadLocalRandom.current().nextInt(SLOTS)).firstEntry();
            if (first != null) {
                samples++;
                if (first.getValue().usedAt < usedAt) {
                    oldest = first.getKey();
                    usedAt = first.getValue().usedAt;
                }
            }
        }
        return oldest;
    }

    /// The commands that create this key in another store. The second word of each is the key.
    public List<List<String>> recreate(String key) {
        Entry entry = slot(key).get(key);
        var commands = new ArrayList<List<String>>();
        if (entry == null) {
            return commands;
        }
        if (entry.value instanceof CollectionValue many) {
            commands.add(List.of("DEL", key));
            commands.add(many.recreate(key).toList());
        } else {
            commands.add(List.of("SET", key, entry.value.toString()));
        }
        if (entry.expiresAt != NEVER) {
            commands.add(List.of("PEXPIREAT", key, String.valueOf(entry.expiresAt)));
        }
        return commands;
    }
}
