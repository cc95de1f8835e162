package onsite.app.group.people;

import java.security.SecureRandom;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.app.platform.store.ColumnCodecs;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.web.Role;

/// Stores invitations, reset links, session cookies and API tokens. The database has only their hashes, so a leaked
/// copy grants no access.
///
/// An invitation gets another row for each class that it's added to, so that deleting a class deletes only that class's
/// row. These rows have the class's number after the hash.
public final class AuthTokenStore {
    private static final int SECRET_BYTES = 20;
    private static final SecureRandom RANDOM = new SecureRandom();

    /// A row's hash, without the number of a class.
    private static final String HASH = "substr(hash, 1, 64)";

    /// Matches every row of the invitation with a given number.
    private static final String SAME_LINK = HASH + " = (select " + HASH + " from tickets where n = ?)";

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

    /// Lets an invitation's link enroll its holder in one more class. Idempotent.
    void addClass(AuthToken invitation, Classroom classroom) {
        if (!invitation.classrooms().contains(classroom.n())) {
            String insert = "insert into tickets (hash, class, kind, person, role, note, at, expires) select " + HASH
                    + " || ?, ?, kind, person, role, note, at, expires from tickets where n = ? on conflict do nothing";
            store.update(GroupScope.ACCOUNTS, insert, "/" + classroom.n(), classroom.n(), invitation.n());
        }
    }

    /// Ends the invitation, unless its holder was also invited to the group or to another class.
    void removeClass(AuthToken invitation, Classroom classroom) {
        String delete = "delete from tickets where class = ? and " + SAME_LINK;
        store.update(GroupScope.ACCOUNTS, delete, classroom.n(), invitation.n());
    }

    /// Replaces an invitation's secret, its sender and its dates.
    ///
    /// @return the new secret
    String renew(AuthToken invitation, PersonId sender, Instant now) {
        String secret = newSecret();
        store.update(
                GroupScope.ACCOUNTS,
                "update tickets set hash = ? || substr(hash, 65), person = ?, at = ?, expires = ? where " + SAME_LINK,
                ColumnCodecs.hash(secret),
                sender.n(),
                now,
                now.plus(AuthToken.Kind.INVITATION.life()),
                invitation.n());
        return secret;
    }

    private static String newSecret() {
        byte[] bytes = new byte[SECRET_BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private String issue(AuthToken.Kind kind, Optional<PersonId> person, Role role, String note, Instant now) {
        String secret = newSecret();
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
        return valid(kind, now, HASH + " = ?", ColumnCodecs.hash(secret)).stream()
                .findFirst();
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
        String query = "select tickets.*, " + HASH + " as link from tickets where kind = ? and expires > ? and "
                + condition + " order by n";
        Map<String, AuthToken> byLink = new LinkedHashMap<>();
        store.list(query, (row, _) -> Map.entry(row.getString("link"), ticket(row)), kind.id(), now, value)
                .forEach(row -> byLink.merge(row.getKey(), row.getValue(), AuthToken::withClassesOf));
        return List.copyOf(byLink.values()).reversed();
    }

    private static AuthToken ticket(ResultSet row) throws SQLException {
        return new AuthToken(
                row.getLong("n"),
                Optional.of(row.getLong("person")).filter(n -> n != 0).map(PersonId::new),
                Role.of(row.getString("role")).orElseThrow(),
                row.getString("note"),
                Instant.ofEpochMilli(row.getLong("at")),
                Instant.ofEpochMilli(row.getLong("expires")),
                row.getLong("class") == 0 ? Set.of() : Set.of(row.getLong("class")));
    }

    /// @return false if it was already gone
    public boolean withdraw(AuthToken ticket) {
        return store.update(GroupScope.ACCOUNTS, "delete from tickets where " + SAME_LINK, ticket.n()) > 0;
    }

    /// Revokes the invitations for teachers and administrators that a person has sent.
    void withdrawPrivilegedInvitations(PersonId sender) {
        String delete = "delete from tickets where person = ? and kind = ? and role <> ?";
        store.update(GroupScope.ACCOUNTS, delete, sender.n(), AuthToken.Kind.INVITATION.id(), Role.MEMBER.id());
    }

    /// Lets the invitations for members that a person has sent outlive that person's account.
    void detachMemberInvitations(PersonId sender) {
        String update = "update tickets set person = null where person = ? and kind = ? and role = ?";
        store.update(GroupScope.ACCOUNTS, update, sender.n(), AuthToken.Kind.INVITATION.id(), Role.MEMBER.id());
    }

    public void withdrawAll(PersonId person, AuthToken.Kind kind) {
        store.update(GroupScope.ACCOUNTS, "delete from tickets where person = ? and kind = ?", person.n(), kind.id());
    }

    /// Revokes everyone's tokens of this kind.
    public void withdrawAll(AuthToken.Kind kind) {
        store.update(GroupScope.ACCOUNTS, "delete from tickets where kind = ?", kind.id());
    }
}
