package onsite.app.platform.store.export;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.store.BatchWriter;
import onsite.app.platform.store.ColumnCodecs;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.erasure.ErasureFilter;
import onsite.app.platform.store.erasure.ErasureRedactor;
import onsite.app.platform.store.erasure.SpeechEraser;
import onsite.exercise.ExerciseId;
import org.jspecify.annotations.Nullable;

/// Merges another database's rows into a person's journal. To write, make it inside the transaction.
final class ArchiveImporter {

    private final Store from;
    private final Store store;
    private final Journal to;
    private final Map<String, Integer> added = new LinkedHashMap<>();

    private final Map<String, Integer> addedEntries = new LinkedHashMap<>();
    private final Predicate<ImportConflict> replace;
    private final Instant now;
    private final List<ImportConflict> replaced = new ArrayList<>();
    private final List<ImportConflict> overtaken = new ArrayList<>();
    private final List<ImportConflict> differences = new ArrayList<>();

    private final List<String> newSubmissions = new ArrayList<>();

    /// Those among the new submissions that an undone import left in the database.
    private final List<String> revived = new ArrayList<>();

    private int known;

    /// The person and the bin of their Trash, as an SQL list. What's in the Trash stays there.
    private final String people;

    private final List<EntryRow> ours;
    private final ImportErasures erasures;

    /// @param replace selects the conflicts in which the other database's version wins
    ArchiveImporter(Store from, Store store, Journal to, Predicate<ImportConflict> replace, Instant now) {
        this.replace = replace;
        this.now = now;
        this.from = from;
        this.store = store;
        this.to = to;
        this.people = to.trash().withBin();
        this.ours = entries(store, to.person(), people, MergeUndo.PORTABLE);
        this.erasures = new ImportErasures(ErasureFilter.of(ours), ours);
    }

    /// Compares both databases, and writes nothing.
    LoadedExport.Preview preview() {
        IdOwnershipCheck.refuse(from, store, to);
        compareSubmissions();
        var _ = entriesToAdd();
        count("submissions", newSubmissions.size());
        count("judgements", countNewJudgements());
        count("drafts", to.drafts().countNew(from.journal().drafts()));
        return new LoadedExport.Preview(result(), known);
    }

    private int countNewJudgements() {
        var judged = new HashSet<>(from.list("select submission from judgements", (row, _) -> row.getString(1)));
        judged.removeAll(
                ids("select id from submissions join judgements on submission = id where person in " + people));
        judged.removeIf(erasures::refusesSubmission);
        return judged.size();
    }

    private ImportResult result() {
        added.putAll(addedEntries);
        return new ImportResult(added, replaced, overtaken, differences, erasures.leftOut(), erasures.kept());
    }

    List<String> newSubmissions() {
        return newSubmissions;
    }

    /// @param judgement resolves the other database's `judgement` column to its text
    ImportResult copy(BatchWriter batch, UnaryOperator<String> judgement) {
        IdOwnershipCheck.refuse(from, store, to);
        compareSubmissions();
        entriesToAdd().forEach(batch::insert);
        SpeechEraser.eraseReplaced(batch.handle(), to.person());
        revived.forEach(id -> batch.insert(new EntryRow(MergeUndo.MARKS.word(), id, null, now.toEpochMilli())));
        count("submissions", revived.size());
        long person = to.person().n();
        // Mark imported submissions as needing neither a verdict nor an explanation.
        copy(
                batch,
                "submissions",
                "select id, exercise, language, files, stated_time, scope, inputs, at from submissions order by n",
                "insert into submissions"
                        + " (person, id, exercise, language, files, stated_time, scope, inputs, at, owed)"
                        + " values ("
                        + person
                        + ", ?, ?, ?, ?, ?, ?, ?, ?, 0) on conflict do nothing",
                row -> !erasures.refusesSubmission(String.valueOf(row.getFirst())),
                _ -> {});
        copy(
                batch,
                "judgements",
                "select verdict, judgement, at, submission from judgements order by submission",
                "insert into judgements (submission, verdict, judgement, at, explained)"
                        + " select id, ?, ?, ?, 1 from submissions where id = ? and person = "
                        + person
                        + " on conflict do nothing",
                _ -> true,
                row -> row.set(1, judgement.apply(String.valueOf(row.get(1)))));
        count("drafts", to.drafts().copy(from.journal().drafts()));
        return result();
    }

    private void copy(
            BatchWriter batch,
            String name,
            String query,
            String insertion,
            Predicate<List<@Nullable Object>> wanted,
            Consumer<List<@Nullable Object>> complete) {
        each(query, row -> {
            complete.accept(row);
            count(name, wanted.test(row) ? batch.statements().run(insertion, row) : 0);
        });
    }

    private void each(String query, Consumer<List<@Nullable Object>> taker) {
        from.read(handle -> {
            handle.createQuery(query)
                    .map((row, _) -> {
                        List<@Nullable Object> values = new ArrayList<>();
                        int columns = row.getMetaData().getColumnCount();
                        for (int i = 1; i <= columns; i++) {
                            values.add(row.getObject(i));
                        }
                        return values;
                    })
                    .forEach(taker);
            return true;
        });
    }

    private void count(String name, int rows) {
        if (rows > 0) {
            added.merge(name, rows, Integer::sum);
        }
    }

    private void compareSubmissions() {
        Set<String> stored = ids("select id from submissions where person in " + people);
        Set<String> undone = ids("select id from submissions where person = :person and id in " + MergeUndo.MARKED);
        each("select id, files from submissions order by n", row -> {
            String id = String.valueOf(row.get(0));
            if (!stored.contains(id)) {
                if (erasures.admitsSubmission(id)) {
                    newSubmissions.add(id);
                }
                return;
            }
            compare(id, String.valueOf(row.get(1)));
            if (undone.contains(id)) {
                newSubmissions.add(id);
                revived.add(id);
            } else {
                known++;
            }
        });
    }

    private Set<String> ids(String query) {
        String own = query.replace(":person", String.valueOf(to.person().n()));
        return Set.copyOf(store.list(own, (row, _) -> row.getString(1)));
    }

    private void compare(String id, String files) {
        String ours = store.value(String.class, "select files from submissions where id = ?", id)
                .orElseThrow();
        if (!ours.equals(files) && !ColumnCodecs.json(ours).equals(ColumnCodecs.json(files))) {
            differences.add(ImportConflict.of(number(), "submission", id, false, ours, files));
        }
    }

    private int number() {
        return replaced.size() + differences.size() + 1;
    }

    private static List<EntryRow> entries(Store database, PersonId person, String people, String condition) {
        String query =
                "select kind, id, body, at from entries where person + 0 in " + people + condition + " order by n";
        return database.read(handle -> handle.createQuery(query)
                .bind("person", person.n())
                .map((row, _) -> new EntryRow(row.getString(1), row.getString(2), row.getString(3), row.getLong(4)))
                .list());
    }

    private List<EntryRow> entriesToAdd() {
        List<EntryRow> file = entries(from, PersonId.LOCAL, "(:person)", MergeUndo.PORTABLE);
        List<EntryRow> admitted = erasures.admitted(
                file, () -> ids("select id from submissions where person = :person and id not in " + MergeUndo.MARKED));
        // Both sides are redacted, so that an erasure on one of them is no conflict.
        var redactor = new ErasureRedactor(ours, file);
        List<EntryRow> theirs = redactor.redact(admitted);
        var merge = new ImportEntryMerger(redactor.redact(ours), theirs);
        known += (int) theirs.stream().filter(new HashSet<>(ours)::contains).count();
        List<EntryRow> rows = new ArrayList<>(merge.missing());
        Set<List<String>> counted = new HashSet<>();
        for (EntryRow row : rows) {
            if (!JournalEntryKind.has(word(row), Trait.COUNTED_BY_ID) || counted.add(row.key())) {
                addedEntries.merge(word(row), 1, Integer::sum);
            }
        }
        for (ImportEntryMerger.Conflict conflict : merge.conflicts()) {
            EntryRow there = conflict.there();
            var difference = ImportConflict.of(
                    number(),
                    there.kind(),
                    there.id(),
                    there.isReplaceable(),
                    conflict.here().body(),
                    there.body());
            if (conflict.overtaken()) {
                overtaken.add(difference);
            } else if (difference.replaceable() && replace.test(difference)) {
                rows.addAll(conflict.replacing(now));
                replaced.add(difference);
            } else {
                differences.add(difference);
            }
        }
        rows.addAll(outrankUndos(rows));
        return rows;
    }

    /// The rows that an undo left behind would hide an older export's versions, so those get a copy that's as late.
    private List<EntryRow> outrankUndos(List<EntryRow> adding) {
        Map<List<String>, Long> undone =
                entries(store, to.person(), "(:person)", " and cast(n as text) in " + MergeUndo.MARKED).stream()
                        .collect(Collectors.toMap(EntryRow::key, EntryRow::at, Math::max));
        Set<List<String>> affected =
                adding.stream().map(EntryRow::key).filter(undone::containsKey).collect(Collectors.toSet());
        List<EntryRow> copies = new ArrayList<>();
        Stream.concat(ours.stream(), adding.stream())
                .filter(row -> affected.contains(row.key()))
                .collect(Collectors.groupingBy(EntryRow::key))
                .forEach((key, versions) -> {
                    EntryRow newest = ImportEntryMerger.newest(versions);
                    long at = undone.getOrDefault(key, 0L);
                    if (newest.at() < at) {
                        copies.add(new EntryRow(newest.kind(), newest.id(), newest.body(), at));
                    }
                });
        return copies;
    }

    /// The category to count a row under. Card reviews and rated exercises have their own.
    private static String word(EntryRow row) {
        return row.body() == null
                ? "removed"
                : !row.kind().equals(LinkedKind.DONE.word()) || !row.id().contains("@")
                        ? row.kind()
                        : row.id().startsWith(ExerciseId.CARD + ":") ? "card" : "rated";
    }
}
