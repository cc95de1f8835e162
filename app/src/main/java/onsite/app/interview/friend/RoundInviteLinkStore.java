package onsite.app.interview.friend;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.store.ColumnCodecs;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.WriteScope;
import onsite.app.platform.store.erasure.PersonEraser;

/// Stores all [RoundInviteLink]s. They aren't part of a journal or an export: a link only works on the server that made
/// it, and the interviewer's notes don't belong to the candidate.
public record RoundInviteLinkStore(Store store) {
    private static final String ALL = "select id, host, candidate, plan, host_name, guest_name, seat, language,"
            + " notes_shared, withdrawn, at from round_links ";

    /// Also deletes the links whose time is up.
    ///
    /// @param interviews whether the host asks the questions. Then the round gets a journal of its
    ///   own, so that the friend's code never counts as the host's practice
    public void add(
            SessionId id, PersonId host, String name, boolean interviews, String plan, String language, Instant now) {
        String insert =
                "insert into round_links (id, host, candidate, plan, host_name, language, at) values (?, ?, ?, ?, ?, ?, ?)";
        deleteExpired(now);
        store.inTransaction(host, () -> {
            PersonId candidate = interviews ? store.person("guest " + id, now) : host;
            store.update(insert, id.text(), host.n(), candidate.n(), plan, name, language, now);
        });
    }

    /// Looks first, because erasing a guest makes the whole group wait.
    private void deleteExpired(Instant now) {
        String expired = "at < ?";
        long cutoff = now.minus(RoundInviteLink.KEPT).toEpochMilli();
        if (!select("where " + expired, cutoff).isEmpty()) {
            new PersonEraser(store).deleteSharedRounds(expired, cutoff);
        }
    }

    /// A round's link and texts change under its candidate's lock, like its events.
    WriteScope scopeOf(SessionId id) {
        return find(id).<WriteScope>map(RoundInviteLink::candidate).orElse(GroupScope.EVERYTHING);
    }

    public Optional<RoundInviteLink> find(SessionId id) {
        return select("where id = ?", id.text()).stream().findFirst();
    }

    /// The newest first.
    public List<RoundInviteLink> of(PersonId host, int limit) {
        return select("where host = ? order by at desc limit " + limit, host.n());
    }

    /// Gives the seat to the first one who asks. Does nothing if it's taken.
    public void seat(SessionId id, String name, String secret) {
        change(
                id,
                "guest_name = ?, seat = ? where id = ? and seat = '' and withdrawn = 0",
                name,
                ColumnCodecs.hash(secret),
                id.text());
    }

    public void withdraw(SessionId id) {
        change(id, "withdrawn = 1 where id = ?", id.text());
    }

    public void setLanguage(SessionId id, String language) {
        change(id, "language = ? where id = ?", language, id.text());
    }

    public void shareNotes(SessionId id, boolean shared) {
        change(id, "notes_shared = ? where id = ?", shared ? 1 : 0, id.text());
    }

    private void change(SessionId id, String how, Object... values) {
        store.update(scopeOf(id), "update round_links set " + how, values);
    }

    private List<RoundInviteLink> select(String which, Object value) {
        return store.list(ALL + which, (row, _) -> link(row), value);
    }

    private static RoundInviteLink link(ResultSet row) throws SQLException {
        return new RoundInviteLink(
                new SessionId(row.getString(1)),
                new PersonId(row.getLong(2)),
                new PersonId(row.getLong(3)),
                row.getString(4),
                row.getString(5),
                row.getString(6),
                row.getString(7),
                row.getString(8),
                row.getInt(9) == 1,
                row.getInt(10) == 1,
                Instant.ofEpochMilli(row.getLong(11)));
    }
}
