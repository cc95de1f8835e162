package onsite.app.interview.friend;

import java.util.List;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import onsite.exercise.text.HumanFormat;
import org.jdbi.v3.core.mapper.RowMapper;

/// A collaboratively edited text in a round. The database orders the edits: each has a sequence number, and if two
/// claim the same one, one wins. The other browser rebases its edit, and claims the next number. So a retry can't
/// insert an edit twice, and servers hold no state.
///
/// @param name such as `java` or `notes`
public record CollaborativeText(Store store, SessionId round, String name) {
    /// Limit on all changes to one text. A long round has about 200 KB, in a few thousand edits.
    private static final long BYTES_MAX = 8 << 20;

    /// Overhead charged per edit, because reading a text replays them all, however small.
    private static final int EDIT_BYTES = 128;

    private static final String OF = " from round_edits where round = ? and name = ? ";

    /// @param id lets a browser recognize its own edit
    /// @param side who made it; empty for the text that a round starts with
    public record Edit(String id, String side, TextChangeSet change) {}

    private record Last(int n, int length, long total) {}

    /// @param n the number of edits that its author had seen
    /// @return false if another edit has that number
    /// @throws IllegalArgumentException with a sentence if it doesn't fit the text
    public boolean add(int n, Edit edit) {
        String changes = edit.change().json();
        return store.callInTransaction(new RoundInviteLinkStore(store).scopeOf(round), () -> {
            RowMapper<Last> mapper = (row, _) -> new Last(row.getInt(1), row.getInt(2), row.getLong(3));
            String newest = "select n, length, total" + OF + "order by n desc limit 1";
            Last last = store.list(newest, mapper, round.text(), name).stream()
                    .findFirst()
                    .orElse(new Last(-1, 0, 0));
            if (n <= last.n()) {
                return false;
            }
            if (n > last.n() + 1 || edit.change().before() != last.length()) {
                throw new IllegalArgumentException("This edit doesn't fit the shared text.");
            }
            long total = last.total() + changes.length() + EDIT_BYTES;
            if (total > BYTES_MAX) {
                throw new IllegalArgumentException("This text has had too many edits: the limit is "
                        + HumanFormat.bytes(BYTES_MAX) + " in total.");
            }
            String insert = "insert into round_edits (round, name, n, id, side, changes, length, total)"
                    + " values (?, ?, ?, ?, ?, ?, ?, ?) on conflict do nothing";
            int length = edit.change().after();
            return store.update(insert, round.text(), name, n, edit.id(), edit.side(), changes, length, total) == 1;
        });
    }

    /// Sets the initial text, unless there are edits already.
    public void startWith(String text) {
        add(0, new Edit("", "", TextChangeSet.inserting(text)));
    }

    /// The edit with this number, and all later ones.
    public List<Edit> since(int n) {
        RowMapper<Edit> edit =
                (row, _) -> new Edit(row.getString(1), row.getString(2), TextChangeSet.read(row.getString(3)));
        return store.list("select id, side, changes" + OF + "and n >= ? order by n", edit, round.text(), name, n);
    }

    /// The text after all edits.
    public String now() {
        String text = "";
        for (Edit edit : since(0)) {
            text = edit.change().apply(text);
        }
        return text;
    }
}
