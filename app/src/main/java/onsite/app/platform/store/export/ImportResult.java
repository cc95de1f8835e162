package onsite.app.platform.store.export;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The result of an import.
///
/// @param added the number of new submissions, drafts and entries, the latter by their kind, without zeros. The
///     versions of a note count once, as do those of the other kinds that [ArchiveImporter] lists
/// @param replaced conflicts in which the person chose the file's version
/// @param overtaken conflicts that the file's version won because its change was later
/// @param differences conflicts in which the file's version wasn't imported
/// @param erased the number of the file's entries and submissions that weren't imported, because they were erased here
/// @param erasedElsewhere what the file marks as erased, but this journal has, and keeps
public record ImportResult(
        Map<String, Integer> added,
        List<ImportConflict> replaced,
        List<ImportConflict> overtaken,
        List<ImportConflict> differences,
        int erased,
        List<Kept> erasedElsewhere) {
    /// @param kind of entry
    /// @param name its display name, or else its id; empty if unknown
    public record Kept(String kind, String name) {}

    public ImportResult {
        added = Collections.unmodifiableMap(new LinkedHashMap<>(added));
        replaced = List.copyOf(replaced);
        overtaken = List.copyOf(overtaken);
        differences = List.copyOf(differences);
        erasedElsewhere = List.copyOf(erasedElsewhere);
    }

    /// A result that no erasure affected.
    public ImportResult(
            Map<String, Integer> added,
            List<ImportConflict> replaced,
            List<ImportConflict> overtaken,
            List<ImportConflict> differences) {
        this(added, replaced, overtaken, differences, 0, List.of());
    }
}
