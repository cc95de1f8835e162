package onsite.app.group.people;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;

/// Stores a group's classes, and who is in them. Uncached, so a change applies on every server at once.
public final class ClassroomStore {
    private final Store store;

    public ClassroomStore(Store store) {
        this.store = store;
    }

    /// Sorted by name.
    public List<Classroom> all() {
        Map<Long, Set<PersonId>> members = store
                .list(
                        "select class, person from enrollments",
                        (row, _) -> Map.entry(row.getLong(1), new PersonId(row.getLong(2))))
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toSet())));
        return store.list(
                "select n, name from classes order by lower(name), n",
                (row, _) -> new Classroom(
                        row.getLong(1), row.getString(2), members.getOrDefault(row.getLong(1), Set.of())));
    }

    /// @param n its number, as in a URL
    public Optional<Classroom> find(String n) {
        return all().stream().filter(each -> String.valueOf(each.n()).equals(n)).findFirst();
    }

    /// @return its number
    public long add(String name) {
        return store.callInTransaction(GroupScope.ACCOUNTS, () -> {
            store.update("insert into classes (name) values (?)", name);
            return store.number("select max(n) from classes");
        });
    }

    public void setName(long n, String name) {
        store.update(GroupScope.ACCOUNTS, "update classes set name = ? where n = ?", name, n);
    }

    /// Also deletes its assignments and its unused invitations. Its members stay in the group.
    public void remove(long n) {
        store.update(GroupScope.ACCOUNTS, "delete from classes where n = ?", n);
    }

    /// Idempotent.
    public void enroll(long n, PersonId person, Instant now) {
        store.update(
                GroupScope.ACCOUNTS,
                "insert into enrollments (class, person, at) values (?, ?, ?) on conflict do nothing",
                n,
                person.n(),
                now);
    }

    public void unenroll(long n, PersonId person) {
        store.update(GroupScope.ACCOUNTS, "delete from enrollments where class = ? and person = ?", n, person.n());
    }
}
