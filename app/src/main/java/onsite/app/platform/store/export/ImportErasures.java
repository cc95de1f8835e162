package onsite.app.platform.store.export;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.erasure.Erasure;
import onsite.app.platform.store.erasure.ErasureFilter;
import onsite.app.platform.store.erasure.ImportLeftovers;

/// Applies [Erasure] markers to one import, which never deletes anything.
///
/// The journal's markers keep the file's rows out. A marker in the file is imported only if the journal has nothing
/// that it covers. Otherwise the thing stays, and the result names it.
final class ImportErasures {
    private final ErasureFilter erased;
    private final List<EntryRow> ours;
    private final List<ImportResult.Kept> kept = new ArrayList<>();

    /// The pictures of the cards that the import may add. They come along, even if an erased card had them, too.
    private final Set<String> neededPictures = new HashSet<>();

    private int leftOut;

    /// @param erased the journal's markers
    /// @param ours the journal's entries
    ImportErasures(ErasureFilter erased, List<EntryRow> ours) {
        this.erased = erased;
        this.ours = ours;
    }

    /// The file's rows that the import may add.
    ///
    /// @param submissions the ids of the journal's submissions
    List<EntryRow> admitted(List<EntryRow> file, Supplier<Set<String>> submissions) {
        file.stream()
                .filter(row -> row.kind().equals(LinkedKind.OWN_CARD.word()) && !erased.covers(row))
                .flatMap(ImportLeftovers::pictures)
                .forEach(neededPictures::add);
        Map<String, List<EntryRow>> byMarker =
                ours.stream().collect(Collectors.groupingBy(row -> Erasure.id(row.kind(), row.id())));
        List<EntryRow> admitted = new ArrayList<>();
        for (EntryRow row : file) {
            List<EntryRow> same = byMarker.getOrDefault(Erasure.id(row.kind(), row.id()), List.of());
            if (refuses(row)) {
                leftOut += same.contains(row) ? 0 : 1;
            } else if (!ErasureFilter.isMarker(row) || same.contains(row)) {
                admitted.add(row);
            } else {
                keptDespite(row, byMarker.getOrDefault(row.id(), List.of()), submissions)
                        .ifPresentOrElse(kept::add, () -> admitted.add(row));
            }
        }
        return admitted;
    }

    /// @param versions the journal's entries with the kind and id that the marker names
    private Optional<ImportResult.Kept> keptDespite(
            EntryRow marker, List<EntryRow> versions, Supplier<Set<String>> submissions) {
        ErasureFilter filter = ErasureFilter.of(List.of(marker));
        Optional<EntryRow> named = versions.reversed().stream()
                .filter(row -> row.body() != null && filter.covers(row))
                .findFirst();
        if (named.isPresent()) {
            EntryRow row = named.get();
            return Optional.of(
                    new ImportResult.Kept(row.kind(), ImportConflict.name(row.kind(), row.id(), row.body())));
        }
        boolean hasRows = filter.listsRows()
                && (ours.stream().anyMatch(filter::covers)
                        || submissions.get().stream().anyMatch(filter::coversSubmission));
        return hasRows ? Optional.of(new ImportResult.Kept(ImportLog.MERGES.word(), "")) : Optional.empty();
    }

    boolean refuses(EntryRow row) {
        boolean isNeeded = row.kind().equals(LinkedKind.CARD_PICTURE.word()) && neededPictures.contains(row.id());
        return !isNeeded && erased.covers(row);
    }

    boolean refusesSubmission(String id) {
        return erased.coversSubmission(id);
    }

    /// Counts the submission as left out if it was erased.
    boolean admitsSubmission(String id) {
        boolean refused = refusesSubmission(id);
        leftOut += refused ? 1 : 0;
        return !refused;
    }

    int leftOut() {
        return leftOut;
    }

    List<ImportResult.Kept> kept() {
        return kept.stream().distinct().toList();
    }
}
