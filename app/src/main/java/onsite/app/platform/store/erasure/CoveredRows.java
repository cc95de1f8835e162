package onsite.app.platform.store.erasure;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.PersonId;
import org.jdbi.v3.core.Handle;

/// The rows that some [Erasure] markers cover, in the database or in a backup. Use it inside a transaction.
///
/// @param people whose rows these are, as an SQL list such as `(1, 7)`
/// @param entries without their bodies, by number
/// @param drafts the numbers of those that have any text
record CoveredRows(
        Handle handle, String people, Map<Long, EntryRow> entries, List<String> submissions, List<Long> drafts) {
    private static final int IDS_PER_STATEMENT = 500;

    /// Tests one version of a draft.
    interface DraftFilter {
        boolean covers(String place, long at);
    }

    static CoveredRows find(Handle handle, String people, ErasureFilter filter, DraftFilter draftFilter) {
        String whose = " where person in " + people;
        Map<Long, EntryRow> entries = handle.createQuery("select n, kind, id, at from entries" + whose)
                .map((row, _) -> Map.entry(
                        row.getLong(1), new EntryRow(row.getString(2), row.getString(3), null, row.getLong(4))))
                .filter(entry -> filter.covers(entry.getValue()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        List<String> submissions = handle.createQuery("select id from submissions" + whose)
                .mapTo(String.class)
                .filter(filter::coversSubmission)
                .list();
        List<Long> drafts = handle.createQuery("select n, place, at from drafts" + whose + " and source <> ''")
                .map((row, _) -> Map.entry(row.getLong(1), draftFilter.covers(row.getString(2), row.getLong(3))))
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .list();
        return new CoveredRows(handle, people, entries, submissions, drafts);
    }

    boolean isEmpty() {
        return entries.isEmpty() && submissions.isEmpty() && drafts.isEmpty();
    }

    long count(LinkedKind kind) {
        return entries.values().stream()
                .filter(row -> row.kind().equals(kind.word()))
                .count();
    }

    /// See [Erasure#revisions].
    int revisions() {
        return (int) (count(LinkedKind.APPLICATION) + count(LinkedKind.TARGET));
    }

    void delete() {
        run("delete from entries where n in (<ids>)", entries.keySet());
        run("delete from judgements where submission in (<ids>)", submissions);
        run("delete from submissions where id in (<ids>)", submissions);
        run("delete from drafts where n in (<ids>)", drafts);
    }

    /// Where that person has a draft already, theirs stays, and this one becomes an earlier version.
    void moveTo(PersonId person) {
        String owner = " set person = " + person.n();
        String taken = "exists (select 1 from drafts theirs where theirs.person = " + person.n()
                + " and theirs.place = drafts.place and theirs.language = drafts.language"
                + " and theirs.version is not null)";
        run("update entries" + owner + " where n in (<ids>)", entries.keySet());
        run("update submissions" + owner + " where id in (<ids>)", submissions);
        run("update drafts set version = null where n in (<ids>) and " + taken, drafts);
        run("update drafts" + owner + " where n in (<ids>)", drafts);
    }

    /// Takes the copies of what was erased out of the people's other entries.
    ///
    /// @param markers in addition to those that the people have
    /// @return whether there were any
    boolean redactCopies(List<EntryRow> markers) {
        Map<Long, EntryRow> rows = handle.createQuery("select n, kind, id, body, at from entries where person in "
                        + people + " and kind in (<kinds>)")
                .bindList(
                        "kinds",
                        Stream.concat(
                                        Stream.of(Erasure.KIND.word()),
                                        ErasureRedactor.KINDS.stream().map(LinkedKind::word))
                                .toList())
                .map((row, _) -> Map.entry(
                        row.getLong(1),
                        new EntryRow(row.getString(2), row.getString(3), row.getString(4), row.getLong(5))))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        var redactor = new ErasureRedactor(markers, rows.values());
        int changed = 0;
        for (Map.Entry<Long, EntryRow> row : rows.entrySet()) {
            Optional<EntryRow> redacted = redactor.redact(row.getValue());
            if (redacted.isEmpty()) {
                changed += handle.execute("delete from entries where n = ?", row.getKey());
            } else if (!redacted.get().equals(row.getValue())) {
                changed += handle.execute(
                        "update entries set body = ? where n = ?",
                        redacted.get().body(),
                        row.getKey());
            }
        }
        return changed > 0;
    }

    private void run(String statement, Collection<?> ids) {
        ids.stream()
                .gather(Gatherers.windowFixed(IDS_PER_STATEMENT))
                .forEach(some ->
                        handle.createUpdate(statement).bindList("ids", some).execute());
    }
}
