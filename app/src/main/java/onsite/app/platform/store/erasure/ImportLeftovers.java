package onsite.app.platform.store.erasure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.export.ImportLog;
import onsite.app.platform.store.export.ImportReceipt;
import onsite.app.platform.store.export.MergeUndo;
import onsite.exercise.ExerciseId;

/// Finds and deletes the rows that an undone import left in the database. Whatever Undo kept stays. Use it inside a
/// transaction.
public final class ImportLeftovers {
    /// The kinds of entries whose id may be that of a submission.
    static final Set<String> BY_SUBMISSION =
            Set.of(LinkedKind.DONE.word(), LinkedKind.CORRECTION.word(), ImportLog.RETRACTIONS.word());

    /// The kinds that imports of cards, applications, lists and solved problems write, apart from pictures.
    private static final Set<String> IMPORTED = Set.of(
            LinkedKind.OWN_CARD.word(),
            LinkedKind.OWN_EXERCISE.word(),
            LinkedKind.OWN_LIST.word(),
            LinkedKind.APPLICATION.word(),
            LinkedKind.DONE.word());

    private static final int IDS_PER_STATEMENT = 500;

    private record Numbered(long n, EntryRow row) {
        boolean is(String kind) {
            return row.kind().equals(kind);
        }
    }

    private final Store store;
    private final Journal journal;
    private final ImportReceipt receipt;

    /// The whole journal, oldest first. Pictures have no body here.
    private final List<Numbered> all;

    private final Set<Numbered> erased = new LinkedHashSet<>();
    private final List<Numbered> shortened = new ArrayList<>();
    private final Set<String> submissions = new TreeSet<>();

    ImportLeftovers(Store store, Journal journal, ImportReceipt receipt) {
        this.store = store;
        this.journal = journal;
        this.receipt = receipt;
        this.all = store.list(
                "select n, kind, id, case when kind = ? then null else body end, at from entries"
                        + " where person = ? order by at, n",
                (row, _) -> new Numbered(
                        row.getLong(1),
                        new EntryRow(row.getString(2), row.getString(3), row.getString(4), row.getLong(5))),
                LinkedKind.CARD_PICTURE.word(),
                journal.person().n());
    }

    /// @return the marker for what it deleted
    Erasure erase() {
        Set<String> marked = strings("select id from " + MergeUndo.MARKED + " marked");
        Optional<ImportReceipt.Merge> merge = journal.imports().merge(receipt);
        if (merge.isPresent()) {
            findMerged(merge.get(), marked);
        } else {
            findRetracted();
        }
        submissions.retainAll(strings("select id from submissions where person = :person"));
        all.stream()
                .filter(each -> BY_SUBMISSION.contains(each.row().kind())
                        && submissions.contains(each.row().id()))
                .forEach(erased::add);
        findPicturesAndDecks(merge);
        shortenDailyLists();
        Erasure marker = marker(marked);
        findMarks();

        delete(
                "delete from entries where n in (<ids>)",
                erased.stream().map(Numbered::n).toList());
        delete("delete from judgements where submission in (<ids>)", submissions);
        delete("delete from submissions where id in (<ids>)", submissions);
        return marker;
    }

    /// Takes all undone versions of an entry, because the undo of another import may have copied this one's version.
    private void findMerged(ImportReceipt.Merge merge, Set<String> marked) {
        String mark = MergeUndo.MARKS.write(new JournalEntryKind.Text(receipt.id()));
        Set<String> markedByThis = of(MergeUndo.MARKS.word())
                .filter(each -> mark.equals(each.row().body()))
                .map(each -> each.row().id())
                .collect(Collectors.toSet());
        Set<List<String>> keys = all.stream()
                .filter(each -> markedByThis.contains(String.valueOf(each.n())))
                .map(each -> each.row().key())
                .collect(Collectors.toSet());
        all.stream()
                .filter(each -> keys.contains(each.row().key()) && marked.contains(String.valueOf(each.n())))
                .forEach(erased::add);
        merge.submissions().stream().filter(marked::contains).forEach(submissions::add);
    }

    private void findRetracted() {
        Set<String> retracted = journal.entries(ImportLog.RETRACTIONS).current().stream()
                .map(JournalEntry::id)
                .collect(Collectors.toSet());
        receipt.submissionIds().stream()
                .filter(id -> id.wasImported() && retracted.contains(id.text()))
                .forEach(id -> submissions.add(id.text()));
        Set<String> inUse = new HashSet<>(journal.imports().practiced());
        journal.entries(LinkedKind.APPLICATION.json())
                .current()
                .forEach(step -> inUse.add(LinkedKind.application(step.id())));
        all.stream()
                .filter(each -> IMPORTED.contains(each.row().kind()))
                .collect(Collectors.groupingBy(each -> each.row().key(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(versions -> findRetracted(versions, inUse));
    }

    /// Takes the imported version of one entry and its tombstones, if Undo removed it, or if the person had already
    /// deleted it unused. Later versions come from the person or from another import.
    private void findRetracted(List<Numbered> versions, Set<String> inUse) {
        List<Numbered> since = versions.stream()
                .dropWhile(each -> each.row().body() == null || !isWritten(each))
                .toList();
        List<Numbered> tombstones = since.stream()
                .skip(1)
                .takeWhile(each -> each.row().body() == null)
                .toList();
        if (tombstones.isEmpty()) {
            return;
        }
        long undoneAt = receipt.undoneAt().orElseThrow().toEpochMilli();
        boolean wasUndone = tombstones.stream().anyMatch(each -> each.row().at() == undoneAt);
        boolean wasDeleted = since.size() == 1 + tombstones.size()
                && !inUse.contains(LinkedKind.application(since.getFirst().row().id()));
        if (wasUndone || wasDeleted) {
            erased.add(since.getFirst());
            erased.addAll(tombstones);
        }
    }

    private boolean isWritten(Numbered each) {
        return ImportLog.wrote(receipt, Instant.ofEpochMilli(each.row().at()));
    }

    /// Cards share pictures and decks, so those stay while any version of another card needs them.
    private void findPicturesAndDecks(Optional<ImportReceipt.Merge> merge) {
        Map<Boolean, List<Numbered>> cards =
                of(LinkedKind.OWN_CARD.word()).collect(Collectors.partitioningBy(erased::contains));
        Set<String> released = picturesAndDecks(rows(cards.getOrDefault(true, List.of())));
        Set<String> needed = picturesAndDecks(rows(cards.getOrDefault(false, List.of())));
        of(LinkedKind.CARD_PICTURE.word())
                .filter(each -> merge.map(rows -> rows.wrote(each.n())).orElseGet(() -> isWritten(each)))
                .forEach(each -> released.add(each.row().id()));
        released.removeAll(needed);
        Stream.concat(of(LinkedKind.CARD_PICTURE.word()), of(LinkedKind.CARD_DECK.word()))
                .filter(each -> released.contains(each.row().id()))
                .forEach(erased::add);
    }

    private static List<EntryRow> rows(List<Numbered> entries) {
        return entries.stream().map(Numbered::row).toList();
    }

    /// The ids of the pictures and decks that cards need.
    static Set<String> picturesAndDecks(List<EntryRow> cards) {
        Set<String> ids = new HashSet<>();
        Set<String> decks = new HashSet<>();
        for (EntryRow card : cards) {
            pictures(card).forEach(ids::add);
            CardLinks.deckName(card).ifPresent(decks::add);
        }
        decks.forEach(deck -> ids.add(CardLinks.deckId(deck)));
        return ids;
    }

    /// The names of the pictures that an entry shows, if it's a card.
    public static Stream<String> pictures(EntryRow row) {
        return row.kind().equals(LinkedKind.OWN_CARD.word()) && row.body() != null
                ? CardLinks.PICTURE.matcher(row.body()).results().map(MatchResult::group)
                : Stream.empty();
    }

    /// A day's list repeats the names of exercises, so it loses those steps.
    private void shortenDailyLists() {
        Set<String> gone = new HashSet<>();
        erased.stream()
                .filter(each -> each.is(LinkedKind.OWN_EXERCISE.word()))
                .forEach(each -> gone.add(ExerciseId.OWN + ":" + each.row().id()));
        of(LinkedKind.OWN_EXERCISE.word())
                .filter(each -> !erased.contains(each))
                .forEach(each -> gone.remove(ExerciseId.OWN + ":" + each.row().id()));
        for (Numbered day : of(LinkedKind.DAY.word()).toList()) {
            JsonNode list =
                    gone.isEmpty() ? MissingNode.getInstance() : day.row().json();
            int before = list.path("steps").size();
            if (list.path("steps") instanceof ArrayNode steps) {
                steps.removeIf(step -> step.path("exercises").valueStream().anyMatch(id -> gone.contains(id.asText())));
            }
            if (list.path("steps").size() < before) {
                store.update("update entries set body = ? where n = ?", list.toString(), day.n());
                shortened.add(day);
            }
        }
    }

    /// Leaves out rows that another import of the same file has added again.
    private Erasure marker(Set<String> marked) {
        Set<String> rows = new TreeSet<>();
        erased.forEach(each -> rows.add(Erasure.fingerprint(each.row())));
        all.stream()
                .filter(each -> !erased.contains(each) && !marked.contains(String.valueOf(each.n())))
                .forEach(each -> rows.remove(Erasure.fingerprint(each.row())));
        shortened.forEach(each -> rows.add(Erasure.fingerprint(each.row())));
        submissions.forEach(id -> rows.add(Erasure.fingerprint(id)));
        long revisions = erased.stream()
                .filter(each -> each.is(LinkedKind.APPLICATION.word()) || each.is(LinkedKind.TARGET.word()))
                .count();
        return new Erasure(new ArrayList<>(rows), (int) revisions);
    }

    private void findMarks() {
        Set<String> ids = new HashSet<>(submissions);
        erased.forEach(each -> ids.add(String.valueOf(each.n())));
        of(MergeUndo.MARKS.word()).filter(each -> ids.contains(each.row().id())).forEach(erased::add);
    }

    private Stream<Numbered> of(String kind) {
        return all.stream().filter(each -> each.is(kind));
    }

    private Set<String> strings(String query) {
        return store.read(handle -> handle.createQuery(query)
                .bind("person", journal.person().n())
                .mapTo(String.class)
                .set());
    }

    private void delete(String statement, Collection<?> ids) {
        ids.stream()
                .gather(Gatherers.windowFixed(IDS_PER_STATEMENT))
                .forEach(some -> store.write(
                        journal.person(),
                        handle -> handle.createUpdate(statement)
                                .bindList("ids", some)
                                .execute()));
    }
}
