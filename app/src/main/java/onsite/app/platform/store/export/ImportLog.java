package onsite.app.platform.store.export;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.store.BatchWriter;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.Submission;

/// A person's imports. Undoing one appends tombstones, and deletes nothing; that is for [ErasureLog].
public final class ImportLog {
    /// An import that can be undone, keyed by its time.
    public static final JournalEntryKind<ImportReceipt> IMPORTS =
            JournalEntryKind.of("import", ImportReceipt.class, Trait.LATEST_WINS, Trait.COUNTED_BY_ID);

    /// An imported submission that no longer counts, keyed by its id. The text is the id of its import.
    public static final JournalEntryKind<JournalEntryKind.Text> RETRACTIONS =
            JournalEntryKind.of("retraction", JournalEntryKind.Text.class);

    /// An imported export that can be undone, keyed by its time. Never exported.
    public static final JournalEntryKind<ImportReceipt> MERGES = JournalEntryKind.of("merge", ImportReceipt.class);

    /// An SQL condition that leaves out the retracted ones among `:person`'s submissions `s`.
    public static final String NOT_RETRACTED =
            " and s.id not in (select id from entries where person = :person and kind = 'retraction')"
                    + " and s.id not in " + MergeUndo.MARKED + " ";

    public static final String STAYS_AFTER_UNDO =
            "Undo can't take back an export's drafts, transcripts, used hints, or interviews and drills with their results.";

    /// An application that has moved on takes two entries, a millisecond apart.
    private static final int SPAN_MILLIS = 2;

    private final Store store;
    private final Journal journal;
    private final JournalEntries<ImportReceipt> receipts;
    private final JournalEntries<ImportReceipt> merges;

    public ImportLog(Store store, Journal journal) {
        this.store = store;
        this.journal = journal;
        this.receipts = journal.entries(IMPORTS);
        this.merges = journal.entries(MERGES);
    }

    /// The imports that weren't undone, newest first.
    public List<ImportReceipt> current() {
        return all().filter(receipt -> !receipt.undone())
                .sorted(Comparator.comparing(ImportReceipt::at).reversed())
                .toList();
    }

    /// The imports whose undo has finished, and that weren't erased.
    public List<ImportReceipt> undone() {
        return all().filter(receipt -> receipt.undone() && receipt.undoneAt().isPresent())
                .toList();
    }

    /// The rows that an export added here. Empty for any other receipt, even if an edited export gave it rows.
    public Optional<ImportReceipt.Merge> merge(ImportReceipt receipt) {
        return merges.find(receipt.id()).flatMap(entry -> entry.body().merge());
    }

    private Stream<ImportReceipt> all() {
        return Stream.concat(receipts.current().stream(), merges.current().stream())
                .map(JournalEntry::body);
    }

    /// The timestamps of the tombstones that undos wrote.
    public Set<Instant> undoTimes() {
        return all().flatMap(receipt -> receipt.undoneAt().stream()).collect(Collectors.toSet());
    }

    /// Records an import, whose entries get the receipt's time. Call it inside [#from].
    public ImportReceipt begin(String title, Instant now) {
        return store.callInTransaction(
                journal.person(), () -> save(ImportReceipt.of(title, unusedTime(now), Optional.empty())));
    }

    void recordMerge(ImportReceipt.Merge merge, String source, Instant now) {
        store.inTransaction(journal.person(), () -> {
            ImportReceipt receipt = ImportReceipt.of("Onsite data", unusedTime(now), Optional.of(merge));
            merges.put(receipt.id(), receipt.withSource(source), receipt.at());
        });
    }

    /// Runs an import in one transaction, and notes its source on the receipt.
    ///
    /// @param source a file's name or path, or `-` for pasted text
    public <T> T from(String source, Supplier<T> adding) {
        return store.callInTransaction(journal.person(), () -> notingSource(source, adding));
    }

    private <T> T notingSource(String source, Supplier<T> adding) {
        Set<String> earlier = all().map(ImportReceipt::id).collect(Collectors.toSet());
        T result = adding.get();
        for (ImportReceipt receipt : current()) {
            if (!earlier.contains(receipt.id()) && receipt.source().isEmpty()) {
                var _ = save(receipt.withSource(source));
            }
        }
        return result;
    }

    /// Stores solutions as a part of an import. From then on, Onsite owes their verdicts.
    ///
    /// @param solutions with the time when each was written
    public void addSolutions(ImportReceipt receipt, Map<Submission, Instant> solutions) {
        store.inTransaction(journal.person(), () -> {
            List<String> ids = new ArrayList<>();
            solutions.forEach((code, at) -> ids.add(store.submissions()
                    .acceptImported(journal.person(), code, at)
                    .text()));
            var _ = save(receipt.withSubmissions(ids));
        });
    }

    private ImportReceipt save(ImportReceipt receipt) {
        JournalEntries<ImportReceipt> log = merges.find(receipt.id()).isPresent() ? merges : receipts;
        log.put(receipt.id(), receipt, receipt.at());
        return receipt;
    }

    /// Later than every earlier import, undo and erasure, even if the clock was set back.
    public Instant unusedTime(Instant now) {
        long millis = all().mapToLong(
                        receipt -> receipt.undoneAt().orElse(receipt.at()).toEpochMilli() + SPAN_MILLIS)
                .reduce(Math.max(now.toEpochMilli(), journal.erasures().latestMillis() + 1), Math::max);
        return Instant.ofEpochMilli(millis);
    }

    /// Retracts what an import added, except for what the person has practiced or changed since.
    ///
    /// @return what happened, in a sentence or two
    public String undo(ImportReceipt receipt, Instant now) {
        return BatchWriter.write(store, journal.person(), batch -> undo(batch, receipt, now));
    }

    private String undo(BatchWriter batch, ImportReceipt receipt, Instant now) {
        Instant at = receipt.undoneAt().orElseGet(() -> unusedTime(now));
        // A receipt among the others can come from an edited export, and name any rows.
        boolean isMerge = merges.find(receipt.id()).isPresent();
        int kept = isMerge ? new MergeUndo(store, batch, receipt, at).run() : retractAll(receipt, at);
        var _ = save(receipt.withUndo(at));
        return "Undid the import of " + receipt.title() + "."
                + (kept == 0 ? "" : " Kept what you've practiced or changed since.")
                + (isMerge ? " " + STAYS_AFTER_UNDO : "");
    }

    /// @return how many entries stay
    private int retractAll(ImportReceipt receipt, Instant at) {
        retractPractice(receipt, at);
        Set<String> practiced = practiced();
        Set<String> changed = changedApplications(receipt);
        return retract(LinkedKind.OWN_CARD, receipt, practiced::contains, at)
                + retract(LinkedKind.OWN_EXERCISE, receipt, practiced::contains, at)
                + retract(LinkedKind.OWN_LIST, receipt, _ -> false, at)
                + retract(LinkedKind.APPLICATION, receipt, id -> changed.contains(LinkedKind.application(id)), at);
    }

    /// The slugs of the exercises and cards that have a practice entry.
    public Set<String> practiced() {
        return journal.entries(LinkedKind.DONE.json()).current().stream()
                .map(done -> slugOf(done.body()))
                .collect(Collectors.toSet());
    }

    static String slugOf(JsonNode practiceEntry) {
        return practiceEntry.path("exercise").asText().replaceFirst(".*:", "");
    }

    private void retractPractice(ImportReceipt receipt, Instant at) {
        for (SubmissionId id : receipt.submissionIds()) {
            store.inTransaction(journal.person(), () -> {
                // A receipt can come from an edited export, and name anybody's submission.
                if (id.wasImported() && journal.history().find(id).isPresent()) {
                    journal.entries(RETRACTIONS).put(id.text(), new JournalEntryKind.Text(receipt.id()), at);
                    journal.entries(LinkedKind.DONE.json()).remove(id.text(), at);
                    store.submissions().withdraw(id);
                }
            });
        }
        var _ = retract(LinkedKind.DONE, receipt, cause -> !cause.endsWith(SubmissionId.IMPORTED), at);
    }

    private Set<String> changedApplications(ImportReceipt receipt) {
        return journal.entries(LinkedKind.APPLICATION.json()).current().stream()
                .filter(change -> !wrote(receipt, change.at()))
                .map(change -> LinkedKind.application(change.id()))
                .collect(Collectors.toSet());
    }

    /// @param inUse tests an entry's id
    /// @return how many of the import's entries stay, because they're in use or were edited
    private int retract(LinkedKind kind, ImportReceipt receipt, Predicate<String> inUse, Instant at) {
        List<EntryRow> tombstones = new ArrayList<>();
        int kept = 0;
        for (JournalEntry<?> entry : journal.entries(kind.json()).current()) {
            if (wrote(receipt, entry.at()) && !inUse.test(entry.id())) {
                tombstones.add(new EntryRow(kind.word(), entry.id(), null, at.toEpochMilli()));
            } else if (wrote(receipt, entry.at()) || wrote(receipt, entry.addedAt())) {
                kept++;
            }
        }
        BatchWriter.insert(store, journal.person(), tombstones);
        return kept;
    }

    public static boolean wrote(ImportReceipt receipt, Instant at) {
        return !at.isBefore(receipt.at()) && at.isBefore(receipt.at().plusMillis(SPAN_MILLIS));
    }
}
