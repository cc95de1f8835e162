package onsite.app.group.sharing;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;

/// Stores which work is shared, and who has read its comments. Uncached, so a change applies on every server at once.
public final class ThreadStore {
    private final Store store;

    /// The conversation about one submission or round.
    ///
    /// @param work its id
    /// @param shared whether the member has shared this piece, whatever their consent
    /// @param commented whether a teacher has commented on it
    public record WorkThread(
            PersonId person,
            String work,
            boolean shared,
            boolean commented,
            boolean unreadByMember,
            boolean unreadByTeachers) {}

    public ThreadStore(Store store) {
        this.store = store;
    }

    /// Newest first.
    List<WorkThread> of(PersonId person) {
        return where("person = ?", person.n());
    }

    /// Those that a member has shared or replied to, unread ones first, then newest first.
    List<WorkThread> forTeachers() {
        return where("shared = 1 or unread_by_teachers = 1").stream()
                .sorted(Comparator.comparing(thread -> !thread.unreadByTeachers()))
                .toList();
    }

    /// The ids of all work that a teacher has commented on.
    public Set<String> commented() {
        return Set.copyOf(store.list("select work from threads where commented = 1", (row, _) -> row.getString(1)));
    }

    private List<WorkThread> where(String condition, Object... values) {
        return store.list(
                "select * from threads where " + condition + " order by at desc, work desc",
                (row, _) -> new WorkThread(
                        new PersonId(row.getLong("person")),
                        row.getString("work"),
                        row.getInt("shared") == 1,
                        row.getInt("commented") == 1,
                        row.getInt("unread_by_member") == 1,
                        row.getInt("unread_by_teachers") == 1),
                values);
    }

    void share(PersonId person, String work, Instant at) {
        touch(person, work, "shared = 1, unread_by_teachers = 1", at);
    }

    /// @return false if it has no thread
    boolean unshare(PersonId person, String work) {
        return store.update(person, "update threads set shared = 0 where person = ? and work = ?", person.n(), work)
                > 0;
    }

    public void unshareAll(PersonId person) {
        store.update(person, "update threads set shared = 0 where person = ?", person.n());
    }

    void noteComment(PersonId person, String work, boolean byTeacher, Instant at) {
        touch(person, work, byTeacher ? "commented = 1, unread_by_member = 1" : "unread_by_teachers = 1", at);
    }

    void noteNoTeacherComments(PersonId person, String work) {
        set(person, work, "commented = 0, unread_by_member = 0");
    }

    void markRead(PersonId person, String work, boolean byTeacher) {
        set(person, work, byTeacher ? "unread_by_teachers = 0" : "unread_by_member = 0");
    }

    /// The threads that have the comment with this id.
    List<WorkThread> withComment(String id) {
        return where(
                "exists (select 1 from entries e where e.person = threads.person and e.kind = ?"
                        + " and e.id = threads.work || '/' || ?)",
                Comment.KIND.word(),
                id);
    }

    private void touch(PersonId person, String work, String changes, Instant at) {
        store.inTransaction(person, () -> {
            store.update(
                    "insert into threads (person, work, at) values (?, ?, ?)"
                            + " on conflict (person, work) do update set at = excluded.at",
                    person.n(),
                    work,
                    at);
            set(person, work, changes);
        });
    }

    private void set(PersonId person, String work, String changes) {
        store.update(person, "update threads set " + changes + " where person = ? and work = ?", person.n(), work);
    }
}
