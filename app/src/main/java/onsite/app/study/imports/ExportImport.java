package onsite.app.study.imports;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import onsite.app.platform.store.export.ImportConflict;
import onsite.app.platform.store.export.LoadedExport;
import onsite.app.study.importpreview.ImportPreview;
import onsite.app.study.importpreview.PendingImport;

/// The part of an export that a journal doesn't have yet.
///
/// @param source the file's name
/// @param replace selects the conflicts in which the file's version wins
record ExportImport(LoadedExport export, String source, Predicate<ImportConflict> replace) implements PendingImport {
    @Override
    public ImportPreview preview() {
        LoadedExport.Preview found = export.preview(replace);
        return new ImportReport(found.result()).asPreview(found.known());
    }

    @Override
    public List<String> add(Instant now) {
        return merge(now).lines();
    }

    ImportReport merge(Instant now) {
        return new ImportReport(export.add(replace, source, now));
    }
}
