package onsite.app.platform.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.schedule.Assignment.Task;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.LenientRowReader;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.RecordJson;
import org.jdbi.v3.core.result.RowView;

/// Stores a group's assignments, and members' consent to share their progress with teachers. Uncached, so a change
/// applies on every server at once.
public final class AssignmentStore {
    private static final Map<String, Class<? extends Task>> KINDS = Map.of(
            "list", Assignment.ExerciseList.class,
            "plan", Assignment.Plan.class,
            "loop", Assignment.Loop.class);

    private static final Duration UNDO_MAX = Duration.ofMinutes(10);

    private final Store store;

    public AssignmentStore(Store store) {
        this.store = store;
    }

    /// Idempotent, so a form that is sent twice adds one assignment.
    public void add(String title, Task task, LocalDate due, Instant at, Optional<Long> classroom) {
        store.write(
                GroupScope.ACCOUNTS,
                handle -> handle.createUpdate(
                                "insert into assignments (title, kind, body, due, at, class)"
                                        + " select :title, :kind, :body, :due, :at, nullif(:class, 0) where not exists"
                                        + " (select 1 from assignments where withdrawn = 0"
                                        + " and title = :title and body = :body and due = :due and coalesce(class, 0) = :class)")
                        .bind("title", title)
                        .bind("kind", kind(task))
                        .bind("body", RecordJson.write(task))
                        .bind("due", due.toString())
                        .bind("at", at)
                        .bind("class", classroom.orElse(0L))
                        .execute());
    }

    private static String kind(Task task) {
        return switch (task) {
            case Assignment.ExerciseList _ -> "list";
            case Assignment.Plan _ -> "plan";
            case Assignment.Loop _ -> "loop";
        };
    }

    /// The active assignments due on or after this day, earliest first.
    public List<Assignment> dueSince(LocalDate day) {
        return dueSince(day, "");
    }

    /// Only those for the whole group, and for this person's classes.
    public List<Assignment> dueSince(LocalDate day, PersonId person) {
        return dueSince(
                day,
                " and (class is null or class in (select class from enrollments where person = " + person.n() + "))");
    }

    private List<Assignment> dueSince(LocalDate day, String condition) {
        return store.read(handle -> LenientRowReader.list(
                handle.createQuery("select n, title, kind, body, due, at, class from assignments"
                                + " where withdrawn = 0 and due >= :day" + condition + " order by due, n")
                        .bind("day", day.toString()),
                AssignmentStore::assignment));
    }

    private static Assignment assignment(RowView row) {
        Class<? extends Task> type = Optional.ofNullable(KINDS.get(row.getColumn("kind", String.class)))
                .orElseThrow();
        return new Assignment(
                row.getColumn("n", Long.class),
                row.getColumn("title", String.class),
                RecordJson.read(row.getColumn("body", String.class), type),
                LocalDate.parse(row.getColumn("due", String.class)),
                row.getColumn("at", Instant.class),
                Optional.ofNullable(row.getColumn("class", Long.class)));
    }

    /// @return whether there is such an assignment
    public boolean withdraw(long n, Instant now) {
        String update = "update assignments set withdrawn = 1,"
                + " withdrawn_at = case when withdrawn = 1 then withdrawn_at else ? end where n = ?";
        return store.update(GroupScope.ACCOUNTS, update, now, n) == 1;
    }

    /// After [#UNDO_MAX], it counts as assigned anew, because what members did meanwhile was private practice.
    ///
    /// @return whether there is such an assignment
    public boolean restore(long n, Instant now) {
        String update = "update assignments set withdrawn = 0,"
                + " at = case when withdrawn = 1 and withdrawn_at < ? then ? else at end where n = ?";
        return store.update(GroupScope.ACCOUNTS, update, now.minus(UNDO_MAX), now, n) == 1;
    }

    public void setDue(long n, LocalDate due) {
        store.update(GroupScope.ACCOUNTS, "update assignments set due = ? where n = ?", due.toString(), n);
    }

    /// Whether a person agreed to share their progress; empty if they haven't answered.
    public Optional<Boolean> consent(PersonId person) {
        return store.value(Integer.class, "select shares from consents where person = ?", person.n())
                .map(shares -> shares == 1);
    }

    /// Refusing also ends the consents of [#setCompletionConsent] and [#setCodeConsent].
    public void setConsent(PersonId person, boolean shares, Instant at) {
        String upsert = "insert into consents (person, shares, at) values (?, ?, ?)"
                + " on conflict (person) do update set shares = excluded.shares, at = excluded.at,"
                + " completion = consents.completion * excluded.shares, code = consents.code * excluded.shares";
        store.update(GroupScope.ACCOUNTS, upsert, person.n(), shares ? 1 : 0, at);
    }

    /// Lets teachers see by name what a person has finished. Does nothing unless the person shares their progress.
    public void setCompletionConsent(PersonId person, boolean shares, Instant at) {
        String update = "update consents set completion = ?, at = ? where person = ? and shares = 1";
        store.update(GroupScope.ACCOUNTS, update, shares ? 1 : 0, at, person.n());
    }

    public boolean sharesCompletion(PersonId person) {
        return store.number("select count(*) from consents where person = ? and completion = 1", person.n()) > 0;
    }

    /// Lets teachers read a person's code for assigned exercises. Does nothing unless the person shares their progress.
    public void setCodeConsent(PersonId person, boolean shares, Instant at) {
        String update = "update consents set code = ?, at = ? where person = ? and shares = 1";
        store.update(GroupScope.ACCOUNTS, update, shares ? 1 : 0, at, person.n());
    }

    public boolean sharesCode(PersonId person) {
        return store.number("select count(*) from consents where person = ? and code = 1", person.n()) > 0;
    }

    /// When each person who shares code got this assignment. Their earlier code is private.
    public Map<PersonId, Instant> codeSince(Assignment assignment) {
        String query = assignment
                .classroom()
                .map(n -> "select person, e.at from consents join enrollments e using (person) where class = " + n
                        + " and")
                .orElse("select person, 0 from consents where");
        Map<PersonId, Instant> since = new HashMap<>();
        store.list(query + " code = 1", (row, _) -> Map.entry(new PersonId(row.getLong(1)), row.getLong(2)))
                .forEach(joined -> since.put(
                        joined.getKey(),
                        Instant.ofEpochMilli(
                                Math.max(joined.getValue(), assignment.at().toEpochMilli()))));
        return since;
    }

    public Store store() {
        return store;
    }
}
