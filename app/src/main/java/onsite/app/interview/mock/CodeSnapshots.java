package onsite.app.interview.mock;

import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntryKind;

/// The candidate's code as the interviewer saw it, at each turn of a conversation at which it had changed.
public final class CodeSnapshots {
    /// The candidate's code at a turn, keyed by conversation.
    public static final JournalEntryKind<Snapshot> KIND = JournalEntryKind.of("code-snapshot", Snapshot.class);

    private final JournalEntries<Snapshot> entries;

    public CodeSnapshots(Journal journal) {
        this.entries = journal.entries(KIND);
    }

    /// @param language its id; empty if it's unknown
    /// @param files by name. Work on a page of its own is one text, under the empty name
    public record Code(String language, SortedMap<String, String> files) {
        /// The starter code.
        public static final Code UNTOUCHED = new Code("", new TreeMap<>());

        public Code {
            files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
        }
    }

    /// @param turn the sequence number of the turn's event
    record Snapshot(int turn, Code code) {}

    /// Does nothing if the code hasn't changed.
    public void keep(String conversation, int turn, Code code, Instant now) {
        if (!code.equals(at(conversation, turn))) {
            entries.append(conversation, new Snapshot(turn, code), now);
        }
    }

    /// By the sequence number of the turn.
    public SortedMap<Integer, Code> all(String conversation) {
        var all = new TreeMap<Integer, Code>();
        entries.all(conversation)
                .forEach(entry -> all.put(entry.body().turn(), entry.body().code()));
        return all;
    }

    /// The code at the turn with this sequence number.
    public Code at(String conversation, int turn) {
        return entries.first(
                        "and id = :id order by at desc, n desc",
                        Map.of("id", conversation),
                        row -> row.body()
                                .filter(snapshot -> snapshot.turn() <= turn)
                                .isPresent())
                .flatMap(JournalEntries.Row::body)
                .map(Snapshot::code)
                .orElse(Code.UNTOUCHED);
    }
}
