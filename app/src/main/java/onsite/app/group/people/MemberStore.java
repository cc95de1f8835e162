package onsite.app.group.people;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import onsite.app.platform.store.ColumnCodecs;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.erasure.PersonEraser;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.Role;
import org.jdbi.v3.core.statement.StatementContext;

/// Stores the accounts of a group. Uncached, so a change applies on every server at once.
public final class MemberStore {
    private static final String MEMBERS =
            "select members.*, id from members join (select n, name as id from people) ids on n = person ";

    private final Store store;

    public MemberStore(Store store) {
        this.store = store;
    }

    /// Erases the account, the journal, and dependent rows.
    public void remove(PersonId person) {
        new PersonEraser(store).remove(person);
    }

    /// Sorted by name.
    public List<Member> all() {
        return store.list(MEMBERS + "order by lower(name), person", MemberStore::member);
    }

    public Optional<Member> find(PersonId person) {
        return where("person = ?", person.n());
    }

    public Optional<Member> withId(String id) {
        return where("person = (select people.n from people where people.name = ?)", id);
    }

    public Optional<Member> withEmail(String email) {
        return where("email = ?", email);
    }

    /// Finds the member with this OpenID Connect identity.
    public Optional<Member> withOidcSubject(String issuer, String subject) {
        return where("issuer = ? and subject = ?", issuer, subject);
    }

    /// Finds the owner of an unexpired token.
    public Optional<Member> holding(AuthToken.Kind kind, String secret, Instant now) {
        String owner = "person = (select person from tickets where hash = ? and kind = ? and expires > ?)";
        return where(owner, ColumnCodecs.hash(secret), kind.id(), now);
    }

    private Optional<Member> where(String condition, Object... values) {
        return store.list(MEMBERS + "where " + condition, MemberStore::member, values).stream()
                .findFirst();
    }

    private static Member member(ResultSet row, StatementContext unused) throws SQLException {
        return new Member(
                new PersonId(row.getLong("person")),
                row.getString("id"),
                row.getString("name"),
                Role.of(row.getString("role")).orElseThrow(),
                Optional.ofNullable(row.getString("email")),
                Instant.ofEpochMilli(row.getLong("at")));
    }

    /// Adds a person with an empty journal, who has no way to sign in yet.
    public Member add(String name, Role role, Instant now) {
        return store.callInTransaction(GroupScope.ACCOUNTS, () -> {
            PersonId person = store.person(UUID.randomUUID().toString(), now);
            String insert = "insert into members (person, name, role, at) values (?, ?, ?, ?)";
            store.update(insert, person.n(), name, role.id(), now);
            return find(person).orElseThrow();
        });
    }

    /// The hash of a member's password.
    public Optional<String> password(PersonId person) {
        return store.value(String.class, "select password from members where person = ?", person.n());
    }

    public void setPassword(PersonId person, String email, String hash) {
        store.update(
                GroupScope.ACCOUNTS,
                "update members set email = ?, password = ? where person = ?",
                email,
                hash,
                person.n());
    }

    public void setSubject(PersonId person, String issuer, String subject) {
        store.update(
                GroupScope.ACCOUNTS,
                "update members set issuer = ?, subject = ? where person = ?",
                issuer,
                subject,
                person.n());
    }

    public void setEmail(PersonId person, String email) {
        store.update(GroupScope.ACCOUNTS, "update members set email = ? where person = ?", email, person.n());
    }

    public void setName(PersonId person, String name) {
        store.update(GroupScope.ACCOUNTS, "update members set name = ? where person = ?", name, person.n());
    }

    public void setRole(PersonId person, Role role) {
        store.update(GroupScope.ACCOUNTS, "update members set role = ? where person = ?", role.id(), person.n());
    }
}
