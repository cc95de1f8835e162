package onsite.app.platform.store;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.util.function.Function;

/// Keeps an object for each recently active person. It evicts beyond a number of people, and when the heap runs low,
/// so the object must hold nothing that the database can't restore. The local user's is never evicted.
///
/// While anything still refers to an evicted object, its person gets that same object again. So nobody has two at
/// once, and it can serve as a lock. Thread-safe.
public final class RecentPeopleCache<T> {
    private static final int PEOPLE_MAX = Integer.getInteger("onsite.cachedMembers", 1000);

    private final int peopleMax;
    private final Function<PersonId, T> make;
    private final SingleEntryCache<T> local = new SingleEntryCache<>();

    /// Lazy, so that one person's Onsite starts without it.
    private final SingleEntryCache<LoadingCache<PersonId, T>> members = new SingleEntryCache<>();

    public RecentPeopleCache(Function<PersonId, T> make) {
        this(PEOPLE_MAX, make);
    }

    RecentPeopleCache(int peopleMax, Function<PersonId, T> make) {
        this.peopleMax = peopleMax;
        this.make = make;
    }

    public T of(PersonId person) {
        if (person.equals(PersonId.LOCAL)) {
            return local.get(person, () -> make.apply(person));
        }
        return members.get(this, this::newMemberCache).get(person);
    }

    private LoadingCache<PersonId, T> newMemberCache() {
        LoadingCache<PersonId, T> reachable =
                Caffeine.newBuilder().weakValues().executor(Runnable::run).build(make::apply);
        return Caffeine.newBuilder()
                .maximumSize(peopleMax)
                .softValues()
                .executor(Runnable::run)
                .build(reachable::get);
    }
}
