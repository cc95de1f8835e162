package onsite.app.platform.context;

import java.util.function.Function;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.RecentPeopleCache;

/// A lazy per-user cache. For objects that are expensive to build, such as a practice history, and for those that only
/// one of a user's requests may modify at a time. It forgets inactive members, as [RecentPeopleCache] describes.
/// Thread-safe.
public final class PerPersonCache<T> {
    private final RecentPeopleCache<T> recent;

    public PerPersonCache(Function<PersonId, T> make) {
        this.recent = new RecentPeopleCache<>(make);
    }

    public T of(PersonId person) {
        return recent.of(person);
    }

    public T of(UserContext user) {
        return of(user.person());
    }
}
