package onsite.app.platform.store;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The result of an import.
///
/// @param added the number of new submissions, drafts and entries, the latter by their kind, without zeros
/// @param replaced conflicts in which the person chose the file's version
/// @param overtaken conflicts that the file's version won because its change was later
/// @param differences conflicts in which the file's version wasn't imported
public record ImportResult(
        Map<String, Integer> added,
        List<ImportConflict> replaced,
        List<ImportConflict> overtaken,
        List<ImportConflict> differences) {
    public ImportResult {
        added = Collections.unmodifiableMap(new LinkedHashMap<>(added));
        replaced = List.copyOf(replaced);
        overtaken = List.copyOf(overtaken);
        differences = List.copyOf(differences);
    }
}
