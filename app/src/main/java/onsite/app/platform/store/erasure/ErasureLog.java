package onsite.app.platform.store.erasure;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.store.Draft;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.DraftStore;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.export.ImportLog;
import onsite.app.platform.store.export.ImportReceipt;

/// Physically erases one person's [Erasable] things. Each leaves an [Erasure], by which [ErasureFilter] keeps it out of
/// later imports, and [ErasureFinisher] takes it out of the files. Don't erase inside a transaction.
public final class ErasureLog {
    private final Store store;
    private final Journal journal;
    private final JournalEntries<Erasure> markers;

    public ErasureLog(Store store, Journal journal) {
        this.store = store;
        this.journal = journal;
        this.markers = journal.entries(Erasure.KIND);
    }

    /// Prefers the one in the Trash, if something else has been written in its place since.
    public Optional<Erasable> find(Erasable.Type type, String id) {
        return journal.trash().contents(type).stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .or(() -> journal.trash().findOutside(type, id));
    }

    /// Erases every version of one thing, and the copies of its text.
    ///
    /// @return false, and changes nothing, if there is no such thing
    public boolean erase(Erasable.Type type, String id, Instant now) {
        boolean erased = store.callInTransaction(journal.person(), () -> {
            Optional<Erasable> thing = find(type, id);
            thing.ifPresent(found -> eraseRows(List.of(found), now));
            return thing.isPresent();
        });
        store.finishErasures();
        return erased;
    }

    public void emptyTrash(Instant now) {
        journal.inTransaction(() -> eraseRows(journal.trash().contents(), now));
        store.finishErasures();
    }

    /// Leaves an empty journal, and deletes the automatic backups. The account and its settings stay.
    public void eraseEverything(Instant now) {
        store.inTransaction(GroupScope.EVERYTHING, () -> {
            int revisions = journal.entries(LinkedKind.APPLICATION.json()).count()
                    + journal.entries(LinkedKind.TARGET.json()).count()
                    + revisions();
            // Later than the last time, even if the clock was set back.
            Instant at = lastWipe()
                    .map(last -> last.plusMillis(1))
                    .filter(now::isBefore)
                    .orElse(now);
            new PersonEraser(store).clear(journal.person());
            markers.append(Erasure.EVERYTHING, new Erasure(List.of(), revisions), at);
        });
        store.finishErasures();
    }

    /// Call it in a transaction, and [Store#finishErasures] afterward.
    void eraseRows(List<Erasable> things, Instant now) {
        things.stream()
                .filter(thing -> thing.type() == Erasable.Type.IMPORT)
                .forEach(thing -> eraseImport(thing.id(), now));
        String people = journal.trash().withBin();
        var everywhere = new ErasureMarkers(store, journal, people);
        List<EntryRow> added = new ArrayList<>();
        for (Erasable thing : things) {
            if (thing.deleted() && Trash.isMoved(thing.type())) {
                // What was written in its place since has to stay.
                ErasureMarkers inBin =
                        thing.type() == Erasable.Type.CODE ? journal.trash().markersInBin() : everywhere;
                added.add(inBin.withCopies(thing, thing.at()));
            } else if (thing.type() != Erasable.Type.IMPORT) {
                added.add(everywhere.withCopies(thing, now));
            }
        }
        ErasureFilter filter = ErasureFilter.of(added);
        clearDrafts(things, filter, now);
        store.write(journal.person(), handle -> {
            CoveredRows rows = CoveredRows.find(handle, people, filter, filter::coversDraft);
            rows.delete();
            new PersonEraser(store).deleteOwnLinks(journal.person(), filter::coversSubmission);
            for (EntryRow marker : added) {
                Erasure erasure = Erasure.KIND.read(String.valueOf(marker.body()));
                markers.append(marker.id(), erasure, Instant.ofEpochMilli(marker.at()));
            }
            noteChange(rows.revisions(), now);
            return rows.redactCopies(List.of());
        });
    }

    /// Closes the drafts instead of deleting them, so that no late save brings their text back. That of a story only
    /// loses the question in its title.
    private void clearDrafts(List<Erasable> things, ErasureFilter filter, Instant now) {
        DraftStore drafts = journal.drafts();
        for (Draft draft : drafts.under("")) {
            if (draft.editor() instanceof DraftKey.OfText key
                    && !draft.text().source().isEmpty()
                    && filter.coversDraft(key.place(), draft.at().toEpochMilli())) {
                drafts.close(key, _ -> true, now);
                if (isOfKeptStory(key, things)) {
                    drafts.overwrite(key, withoutQuestions(draft.text().source(), things), now.plusMillis(1));
                }
            }
        }
        // A note's page outlives it, and a browser only drops its unsent text when the draft has changed.
        things.stream()
                .filter(thing -> thing.type() == Erasable.Type.NOTE
                        && DraftKey.OfText.isFormName(Erasable.Type.NOTE.draft(thing.id())))
                .map(thing -> DraftKey.OfText.form(Erasable.Type.NOTE.draft(thing.id())))
                .filter(key -> drafts.find(key).isEmpty())
                .forEach(key -> drafts.overwrite(key, "", now));
        // It began in the form for new ones, whose versions may still have its text.
        things.stream()
                .map(thing ->
                        DraftKey.OfText.form(thing.type().draft(Erasable.NEW)).place())
                .distinct()
                .forEach(drafts::deleteEarlier);
    }

    private static boolean isOfKeptStory(DraftKey.OfText draft, List<Erasable> erased) {
        return draft.place()
                        .startsWith(DraftKey.OfText.form(Erasable.Type.STORY.draft(""))
                                .place())
                && erased.stream()
                        .filter(thing -> thing.type() == Erasable.Type.STORY || thing.type() == Erasable.Type.DRAFT)
                        .noneMatch(thing -> draft.place().endsWith(thing.id()));
    }

    private static String withoutQuestions(String json, List<Erasable> erased) {
        String rest = json;
        for (Erasable thing : erased) {
            if (thing.type() == Erasable.Type.QUESTION && !thing.name().isEmpty()) {
                String name = new String(JsonStringEncoder.getInstance().quoteAsString(thing.name()));
                rest = rest.replace(name, Erasable.ERASED_QUESTION);
            }
        }
        return rest;
    }

    private void eraseImport(String id, Instant now) {
        Instant at = journal.imports().unusedTime(now);
        ImportReceipt receipt = journal.imports().undone().stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow();
        Erasure marker = new ImportLeftovers(store, journal, receipt).erase();
        Stream.of(ImportLog.MERGES, ImportLog.IMPORTS).forEach(kind -> deleteEntries(kind, id));
        markers.append(Erasure.id(Erasable.Type.IMPORT.kind(), id), marker, at);
    }

    private void deleteEntries(JournalEntryKind<?> kind, String id) {
        store.update(
                "delete from entries where person = ? and kind = ? and id = ?",
                journal.person().n(),
                kind.word(),
                id);
    }

    /// Tells the caches of every process that rows have left the journal, or have come back.
    ///
    /// @param revisions see [Erasure#revisions]
    void noteChange(int revisions, Instant now) {
        int before = markers.find(Erasure.CHANGE)
                .map(marker -> marker.body().revisions())
                .orElse(0);
        deleteEntries(Erasure.KIND, Erasure.CHANGE);
        markers.append(Erasure.CHANGE, new Erasure(List.of(), before + revisions), now);
    }

    /// Changes with every erasure and every move to or from the [Trash]'s bin, in any process. A cache that only reads
    /// new rows must start over then.
    public long newest() {
        return markers.newest();
    }

    /// When the person last erased everything.
    public Optional<Instant> lastWipe() {
        return markers.find(Erasure.EVERYTHING).map(JournalEntry::at);
    }

    /// Recognizes everything that was erased so far.
    public ErasureFilter filter() {
        return ErasureFilter.of(store.list(
                "select kind, id, body, at from entries where person = ? and kind = ?",
                (row, _) -> new EntryRow(row.getString(1), row.getString(2), row.getString(3), row.getLong(4)),
                journal.person().n(),
                Erasure.KIND.word()));
    }

    /// The time of the latest erasure; -1 if there was none.
    public long latestMillis() {
        return store.number(
                "select coalesce(max(at), -1) from entries where person = ? and kind = ?",
                journal.person().n(),
                Erasure.KIND.word());
    }

    /// The sum of all [Erasure#revisions].
    public int revisions() {
        return markers.cached(
                "revisions",
                () -> markers.current().stream()
                        .mapToInt(marker -> marker.body().revisions())
                        .sum());
    }
}
