package onsite.app.platform.context;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import onsite.app.platform.store.PersonId;

/// A lazy per-user cache. For objects that are expensive to build, such as a practice history, and for those that only
/// one of a user's requests may modify at a time. Thread-safe.
public final class PerPersonCache<T> {
    private final Function<PersonId, T> make;
    private final Map<PersonId, T> made = new ConcurrentHashMap<>();

    public PerPersonCache(Function<PersonId, T> make) {
        this.make = make;
    }

    public T of(PersonId person) {
        return made.computeIfAbsent(person, make);
    }

    public T of(UserContext user) {
        return of(user.person());
    }
}
