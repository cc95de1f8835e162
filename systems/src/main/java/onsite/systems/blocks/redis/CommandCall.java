package onsite.systems.blocks.redis;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One execution of a command, with the key operations that most commands need.
///
/// @param words such as `SET`, `name` and `Ada`
/// @param now in milliseconds since 1970
/// @param resp3 whether the client sent `HELLO 3`; then scores are numbers, not strings
/// @param changed collects the keys that the command has changed
record CommandCall(Store store, List<String> words, long now, boolean resp3, Set<String> changed) {
    CommandCall(Store store, List<String> words, long now, boolean resp3) {
        this(store, words, now, resp3, new LinkedHashSet<>());
    }

    /// The same call for another key.
    CommandCall about(String key) {
        return new CommandCall(store, List.of(words.getFirst(), key), now, resp3, changed);
    }

    /// One call per argument, with that argument as its key.
    List<CommandCall> each() {
        return from(1).stream().map(this::about).toList();
    }

    String name() {
        return words.getFirst().toLowerCase(Locale.ROOT);
    }

    String key() {
        return words.get(1);
    }

    String word(int index) {
        if (index >= words.size()) {
            throw CommandException.syntax();
        }
        return words.get(index);
    }

    List<String> from(int index) {
        return words.subList(index, words.size());
    }

    /// An argument in uppercase; empty if there are too few.
    String option(int index) {
        return index < words.size() ? words.get(index).toUpperCase(Locale.ROOT) : "";
    }

    long integer(int index) {
        return RedisNumbers.integer(word(index));
    }

    /// How many elements to pop.
    long count(int index) {
        long count = RedisNumbers.whole(word(index)).orElse(-1);
        if (count < 0) {
            throw new CommandException("ERR value is out of range, must be positive");
        }
        return count;
    }

    @Nullable
    Object value() {
        return store.get(key(), now);
    }

    boolean exists() {
        return value() != null;
    }

    @Nullable
    String text() {
        return value(String.class);
    }

    /// The key's container, or a new empty one if the key doesn't exist. Call [#keep] after a change.
    <T extends CollectionValue> T container(Class<T> type, Supplier<T> empty) {
        T found = value(type);
        return found == null ? empty.get() : found;
    }

    private <T> @Nullable T value(Class<T> type) {
        Object value = value();
        if (value != null && !type.isInstance(value)) {
            throw new CommandException("WRONGTYPE Operation against a key holding the wrong kind of value");
        }
        return type.cast(value);
    }

    long expiresAt() {
        return exists() ? store.expiresAt(key()) : Store.NEVER;
    }

    /// Stores a changed value, and keeps the key's TTL.
    void keep(Object value) {
        put(value, expiresAt());
    }

    /// Stores a container if any elements have changed, and replies with how many.
    String keep(CollectionValue value, long changes) {
        if (changes > 0) {
            keep(value);
        }
        return Reply.number(changes);
    }

    void put(Object value, long expiresAt) {
        if (expiresAt <= now || value instanceof CollectionValue many && many.size() == 0) {
            delete();
        } else {
            store.put(key(), value, expiresAt);
            changed.add(key());
        }
    }

    /// Returns whether the key existed.
    boolean delete() {
        if (!exists()) {
            return false;
        }
        store.remove(key());
        changed.add(key());
        return true;
    }

    String bulk(@Nullable String value) {
        return value == null ? Reply.none(resp3) : Reply.bulk(value);
    }

    static String yesOrNo(boolean yes) {
        return Reply.number(yes ? 1 : 0);
    }
}
