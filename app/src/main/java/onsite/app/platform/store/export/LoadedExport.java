package onsite.app.platform.store.export;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import onsite.app.platform.store.BatchWriter;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.Store;

/// A validated export. In each method, `replace` selects the conflicts in which the export's version wins.
public final class LoadedExport {
    private final Store from;
    private final UnaryOperator<String> judgement;
    private final Store store;
    private final Journal journal;

    public LoadedExport(Store from, UnaryOperator<String> judgement, Store store, Journal journal) {
        this.from = from;
        this.judgement = judgement;
        this.store = store;
        this.journal = journal;
    }

    /// @param known the number of the export's submissions and entries that are here already
    public record Preview(ImportResult result, int known) {}

    /// The result that [#add] would have. Changes nothing.
    public Preview preview(Predicate<ImportConflict> replace) {
        return new ArchiveImporter(from, store, journal, replace, Instant.EPOCH).preview();
    }

    /// Adds what's missing, as an import that can be undone.
    public ImportResult add(Predicate<ImportConflict> replace, String source, Instant now) {
        return BatchWriter.write(store, journal.person(), batch -> {
            long before = batch.newest();
            var importer = new ArchiveImporter(from, store, journal, replace, now);
            ImportResult result = importer.copy(batch, judgement);
            if (!result.added().isEmpty() || !result.replaced().isEmpty()) {
                var entries = new ImportReceipt.Span(before, batch.newest());
                var merge = new ImportReceipt.Merge(List.of(entries), importer.newSubmissions());
                journal.imports().recordMerge(merge, source, now);
            }
            return result;
        });
    }

    /// Adds what's missing, without a receipt.
    public ImportResult restore(Predicate<ImportConflict> replace, Instant now) {
        return BatchWriter.write(
                store,
                journal.person(),
                batch -> new ArchiveImporter(from, store, journal, replace, now).copy(batch, judgement));
    }
}
