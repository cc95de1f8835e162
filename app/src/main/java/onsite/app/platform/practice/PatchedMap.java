package onsite.app.platform.practice;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An immutable map that shares a large base with its earlier versions, so that changing a few keys copies little.
final class PatchedMap<K, V> extends AbstractMap<K, V> {
    /// More patches than this are merged into a new base.
    static final int PATCHES_MAX = 500;

    private final Map<K, V> base;

    /// An empty value removes its key.
    private final Map<K, Optional<V>> patches;

    private final int size;

    PatchedMap() {
        this(Map.of(), Map.of(), 0);
    }

    private PatchedMap(Map<K, V> base, Map<K, Optional<V>> patches, int size) {
        this.base = base;
        this.patches = patches;
        this.size = size;
    }

    /// @param changes an empty value removes its key
    PatchedMap<K, V> with(Map<K, Optional<V>> changes) {
        int added = 0;
        for (Entry<K, Optional<V>> change : changes.entrySet()) {
            added += (change.getValue().isPresent() ? 1 : 0) - (containsKey(change.getKey()) ? 1 : 0);
        }
        Map<K, Optional<V>> all = new HashMap<>(patches);
        all.putAll(changes);
        var patched = new PatchedMap<>(base, all, size + added);
        return all.size() > PATCHES_MAX ? new PatchedMap<>(patched.merged(), Map.of(), patched.size) : patched;
    }

    /// The keys whose values differ. If both maps have the same base, it compares only their patches.
    @SuppressWarnings("ReferenceEquality")
    static <K, V> Set<K> differingKeys(Map<K, V> one, Map<K, V> other) {
        Set<K> keys = new HashSet<>();
        if (one == other) {
            return keys;
        }
        if (one instanceof PatchedMap<K, V> first
                && other instanceof PatchedMap<K, V> second
                && first.base == second.base) {
            keys.addAll(first.patches.keySet());
            keys.addAll(second.patches.keySet());
        } else {
            keys.addAll(one.keySet());
            keys.addAll(other.keySet());
        }
        keys.removeIf(key -> Objects.equals(one.get(key), other.get(key)));
        return keys;
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        return patches.containsKey(key)
                ? patches.getOrDefault(key, Optional.empty()).orElse(null)
                : base.get(key);
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return get(key) != null;
    }

    @Override
    public int size() {
        return size;
    }

    /// Copies the whole map.
    @Override
    public Set<Entry<K, V>> entrySet() {
        return Collections.unmodifiableMap(merged()).entrySet();
    }

    private Map<K, V> merged() {
        Map<K, V> merged = new HashMap<>(base);
        patches.forEach(
                (key, patch) -> patch.ifPresentOrElse(value -> merged.put(key, value), () -> merged.remove(key)));
        return merged;
    }
}
