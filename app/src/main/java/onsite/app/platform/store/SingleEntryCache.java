package onsite.app.platform.store;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A single-entry cache: keeps the latest result while its key stays the same. Concurrent callers share one
/// computation. Thread-safe.
public final class SingleEntryCache<V> {
    private record Latest<V>(Object key, V value) {}

    private volatile @Nullable Latest<V> latest;

    /// @param key everything that the result depends on
    public V get(Object key, Supplier<V> compute) {
        Latest<V> there = latest;
        if (there != null && there.key().equals(key)) {
            return there.value();
        }
        synchronized (this) {
            there = latest;
            if (there == null || !there.key().equals(key)) {
                there = new Latest<>(key, compute.get());
                latest = there;
            }
            return there.value();
        }
    }

    /// Keys on the identity of `source`, because comparing a long list would cancel the savings.
    public <K> V of(K source, Function<K, V> compute) {
        return get(new Same(source), () -> compute.apply(source));
    }

    /// A part of a key that equals only the same instance of `source`.
    public static Object identity(Object source) {
        return new Same(source);
    }

    /// The latest result, which may be outdated. The next computation can reuse its unchanged parts.
    public Optional<V> previous() {
        return Optional.ofNullable(latest).map(Latest::value);
    }

    private record Same(Object source) {
        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(@Nullable Object other) {
            return other instanceof Same same && same.source == source;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(source);
        }
    }
}
