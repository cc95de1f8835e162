package onsite.app.platform.store.export;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.platform.store.BatchWriter;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.erasure.Erasure;

/// Undoes the import of an export.
///
/// For each entry, it appends the earlier version or a tombstone, and marks both that and the imported rows as
/// `undone`. Exports and imports ignore marked rows. So the file can be imported again, and the undo
/// never reaches the computer that the file came from.
public final class MergeUndo {
    /// A mark of [MergeUndo], keyed by a row's number or a submission's id. Never exported.
    public static final JournalEntryKind<JournalEntryKind.Text> MARKS =
            JournalEntryKind.of("undone", JournalEntryKind.Text.class);

    /// An SQL query for `:person`'s marked row numbers and submission ids.
    public static final String MARKED = marked("= :person");

    /// An SQL condition that leaves out marked entries, and those that only make sense in this database.
    public static final String PORTABLE = " and kind not in ('merge', 'undone') and cast(n as text) not in " + MARKED
            + " and not (kind = 'erasure' and id in ('" + Erasure.EVERYTHING + "', '" + Erasure.CHANGE + "')) ";

    private static final Pattern ID = Pattern.compile("[0-9a-z]{16,40}");

    private record Numbered(long n, EntryRow row) {}

    private final Store store;
    private final PersonId person;
    private final ImportReceipt.Merge merge;
    private final Set<String> submissions;
    private final String mark;
    private final Instant now;
    private final BatchWriter batch;
    private final Map<List<String>, List<Numbered>> versions = new LinkedHashMap<>();

    /// The keys of the entries that changed after the import.
    private final Set<List<String>> changed = new HashSet<>();

    /// The ids that interviews and later work refer to.
    private final Set<String> inUse = new HashSet<>();

    private int kept;

    MergeUndo(Store store, BatchWriter batch, ImportReceipt receipt, Instant now) {
        this.store = store;
        this.person = batch.person();
        this.merge = receipt.merge().orElseThrow();
        this.submissions = Set.copyOf(merge.submissions());
        this.mark = MARKS.write(new JournalEntryKind.Text(receipt.id()));
        this.now = now;
        this.batch = batch;
    }

    /// @param whose an SQL predicate on the column `person`
    public static String marked(String whose) {
        return "(select id from entries where person " + whose + " and kind = 'undone' group by id"
                + " having max(n) = max(case when body is not null then n end))";
    }

    /// @return how many entries and submissions stay, because they're in use or were edited
    int run() {
        readJournal().forEach(this::index);
        for (String id : submissions) {
            if (inUse.contains(id)) {
                kept++;
            } else {
                mark(id);
            }
        }
        versions.values().forEach(this::revert);
        return kept;
    }

    private List<Numbered> readJournal() {
        String query = "select n, kind, id, body, at from entries where person = :person"
                + " and kind not in ('day', 'card-picture')" + PORTABLE + "order by n";
        return store.read(handle -> handle.createQuery(query)
                .bind("person", person.n())
                .map((row, _) -> new Numbered(
                        row.getLong(1),
                        new EntryRow(row.getString(2), row.getString(3), row.getString(4), row.getLong(5))))
                .list());
    }

    private void index(Numbered each) {
        EntryRow row = each.row();
        // A tombstone can't end an event stream, such as an interview.
        if (!JournalEntryKind.has(row.kind(), Trait.WRITTEN) && !JournalEntryKind.has(row.kind(), Trait.LATEST_WINS)) {
            noteReferences(row);
            return;
        }
        versions.computeIfAbsent(row.key(), _ -> new ArrayList<>()).add(each);
        if (!isImported(each) && !merge.follows(each.n())) {
            changed.add(row.key());
            noteReferences(row);
        }
    }

    private void noteReferences(EntryRow row) {
        idsIn(row.id() + " " + row.body()).forEach(inUse::add);
        if (isPractice(row) && row.body() != null) {
            inUse.add(ImportLog.slugOf(row.json()));
        }
    }

    private static Stream<String> idsIn(String text) {
        return ID.matcher(text).results().map(MatchResult::group);
    }

    private static boolean isPractice(EntryRow row) {
        return row.kind().equals(LinkedKind.DONE.word());
    }

    /// Includes the ratings that Onsite has computed for the import's submissions since.
    private boolean isImported(Numbered each) {
        return merge.wrote(each.n())
                || (isPractice(each.row()) && submissions.contains(each.row().id()));
    }

    /// @param rows all versions of one entry
    private void revert(List<Numbered> rows) {
        List<Numbered> imported = rows.stream().filter(this::isImported).toList();
        if (imported.isEmpty()) {
            return;
        }
        List<EntryRow> own = rows.stream()
                .filter(each -> !isImported(each))
                .map(Numbered::row)
                .toList();
        EntryRow newest =
                ImportEntryMerger.newest(rows.stream().map(Numbered::row).toList());
        if (changed.contains(newest.key()) || (own.isEmpty() && isNeeded(newest))) {
            kept++;
            return;
        }
        // Among rows with the same time, the last one added wins: this one now, or a second import's later.
        var earlier = new EntryRow(
                newest.kind(),
                newest.id(),
                own.isEmpty() ? null : ImportEntryMerger.newest(own).body(),
                newest.at());
        batch.insert(earlier);
        mark(String.valueOf(batch.numberOf(earlier)));
        imported.forEach(each -> mark(String.valueOf(each.n())));
    }

    private boolean isNeeded(EntryRow row) {
        boolean ratesOwnSubmission = isPractice(row) && SubmissionId.isId(row.id()) && !submissions.contains(row.id());
        return ratesOwnSubmission || inUse.contains(row.id()) || idsIn(row.id()).anyMatch(inUse::contains);
    }

    private void mark(String id) {
        batch.insert(new EntryRow(MARKS.word(), id, mark, now.toEpochMilli()));
    }
}
