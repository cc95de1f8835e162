package onsite.app.group.people;

import java.security.SecureRandom;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.store.ColumnCodecs;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.web.Role;
import org.jdbi.v3.core.statement.StatementContext;

/// Stores invitations, reset links, session cookies and API tokens. The database has only their hashes, so a leaked
/// copy grants no access.
public final class AuthTokenStore {
    private static final int SECRET_BYTES = 20;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Store store;

    public AuthTokenStore(Store store) {
        this.store = store;
    }

    /// @return the secret, which nobody can look up later
    public String issue(AuthToken.Kind kind, PersonId person, String note, Instant now) {
        return issue(kind, Optional.of(person), Role.MEMBER, note, now);
    }

    /// @return the secret of an invitation
    public String invite(Optional<PersonId> sender, Role role, String note, Instant now) {
        return issue(AuthToken.Kind.INVITATION, sender, role, note, now);
    }

    /// @return the secret of an invitation that also enrolls the new member in a class
    public String invite(PersonId sender, Classroom classroom, String note, Instant now) {
        return store.callInTransaction(GroupScope.ACCOUNTS, () -> {
            String secret = invite(Optional.of(sender), Role.MEMBER, note, now);
            store.update("update tickets set class = ? where hash = ?", classroom.n(), ColumnCodecs.hash(secret));
            return secret;
        });
    }

    private String issue(AuthToken.Kind kind, Optional<PersonId> person, Role role, String note, Instant now) {
        byte[] bytes = new byte[SECRET_BYTES];
        RANDOM.nextBytes(bytes);
        String secret = HexFormat.of().formatHex(bytes);
        String insert =
                "insert into tickets (hash, kind, person, role, note, at, expires) values (?, ?, ?, ?, ?, ?, ?)";
        Long owner = person.map(PersonId::n).orElse(null);
        store.inTransaction(GroupScope.ACCOUNTS, () -> {
            store.update("delete from tickets where expires <= ?", now);
            store.update(
                    insert, ColumnCodecs.hash(secret), kind.id(), owner, role.id(), note, now, now.plus(kind.life()));
        });
        return secret;
    }

    /// Whether it has the shape of a secret. Mail programs cut links off, or add a period to them.
    public static boolean isWellFormed(String secret) {
        return secret.matches("[0-9a-f]{" + 2 * SECRET_BYTES + "}");
    }

    /// Empty if it has expired, was used or withdrawn, or never existed.
    public Optional<AuthToken> find(AuthToken.Kind kind, String secret, Instant now) {
        return valid(kind, now, "hash = ?", ColumnCodecs.hash(secret)).stream().findFirst();
    }

    /// Newest first.
    public List<AuthToken> of(PersonId person, AuthToken.Kind kind, Instant now) {
        return valid(kind, now, "person = ?", person.n());
    }

    /// The unused invitations, newest first.
    public List<AuthToken> invitations(Instant now) {
        return valid(AuthToken.Kind.INVITATION, now, "n > ?", 0);
    }

    private List<AuthToken> valid(AuthToken.Kind kind, Instant now, String condition, Object value) {
        String query = "select * from tickets where kind = ? and expires > ? and " + condition + " order by n desc";
        return store.list(query, AuthTokenStore::ticket, kind.id(), now, value);
    }

    private static AuthToken ticket(ResultSet row, StatementContext unused) throws SQLException {
        return new AuthToken(
                row.getLong("n"),
                Optional.of(row.getLong("person")).filter(n -> n != 0).map(PersonId::new),
                Role.of(row.getString("role")).orElseThrow(),
                row.getString("note"),
                Instant.ofEpochMilli(row.getLong("at")),
                Instant.ofEpochMilli(row.getLong("expires")),
                Optional.of(row.getLong("class")).filter(n -> n != 0));
    }

    /// @return false if it was already gone
    public boolean withdraw(AuthToken ticket) {
        return store.update(GroupScope.ACCOUNTS, "delete from tickets where n = ?", ticket.n()) > 0;
    }

    public void withdrawAll(PersonId person, AuthToken.Kind kind) {
        store.update(GroupScope.ACCOUNTS, "delete from tickets where person = ? and kind = ?", person.n(), kind.id());
    }

    /// Revokes everyone's tokens of this kind.
    public void withdrawAll(AuthToken.Kind kind) {
        store.update(GroupScope.ACCOUNTS, "delete from tickets where kind = ?", kind.id());
    }
}
