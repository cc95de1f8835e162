package onsite.app.context;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import onsite.app.store.Person;

/// A lazy per-user cache. For objects that are expensive to build, such as a practice history, and for those that only
/// one of a user's requests may modify at a time. Thread-safe.
public final class PerPersonCache<T> {
    private final Function<Person, T> make;
    private final Map<Person, T> made = new ConcurrentHashMap<>();

    public PerPersonCache(Function<Person, T> make) {
        this.make = make;
    }

    public T of(Person person) {
        return made.computeIfAbsent(person, make);
    }

    public T of(UserContext user) {
        return of(user.person());
    }
}
