package onsite.app.platform.store;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Caches each person's query results until the next commit. Thread-safe.
public final class QueryCache {
    private final Supplier<OptionalLong> commits;
    private final BooleanSupplier isWriting;
    private final ScopedValue<KnownStamps> known = ScopedValue.newInstance();
    private final RecentPeopleCache<Map<Object, SingleEntryCache<Object>>> memos =
            new RecentPeopleCache<>(_ -> new ConcurrentHashMap<>());

    /// @param commits changes with every commit of any process; empty if the database can't tell
    /// @param isWriting whether this thread is in a transaction, and may see uncommitted rows
    QueryCache(Supplier<OptionalLong> commits, BooleanSupplier isWriting) {
        this.commits = commits;
        this.isWriting = isWriting;
    }

    /// Runs a cheap query whose value changes whenever some other result may.
    ///
    /// @param name the cache key
    public long stamp(PersonId person, Object name, LongSupplier query) {
        if (known.isBound() && commits.get().isEmpty() && !isWriting.getAsBoolean()) {
            return known.get().get(List.of(person, name), query);
        }
        return get(person, name, Object::new, query::getAsLong);
    }

    <T, X extends Throwable> T reusingStamps(ScopedValue.CallableOp<T, X> work) throws X {
        return known.isBound()
                ? work.call()
                : ScopedValue.where(known, new KnownStamps()).call(work);
    }

    /// Call this before every use of the database.
    void expireStamps() {
        if (known.isBound()) {
            known.get().expire();
        }
    }

    /// Keeps the result beyond a commit, if the stamp is still the same then.
    ///
    /// @param name the cache key; the same key always goes with the same type
    /// @param stamp a cheap query whose value changes whenever the result may
    @SuppressWarnings("unchecked")
    public <T> T get(PersonId person, Object name, Supplier<Object> stamp, Supplier<T> query) {
        if (isWriting.getAsBoolean()) {
            return query.get();
        }
        OptionalLong now = commits.get();
        Object key = now.isPresent() ? memo(person, List.of(name, "stamp")).get(now, stamp) : stamp.get();
        return (T) memo(person, name).get(key, query::get);
    }

    private SingleEntryCache<Object> memo(PersonId person, Object name) {
        return memos.of(person).computeIfAbsent(name, _ -> new SingleEntryCache<>());
    }
}
