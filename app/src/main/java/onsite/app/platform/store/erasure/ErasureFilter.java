package onsite.app.platform.store.erasure;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.EntryRow;

/// Recognizes the entries, submissions, drafts and titles that a set of [Erasure] markers covers.
public final class ErasureFilter {
    /// The time of each marker, by its id.
    private final Map<String, Long> erasedUntil = new HashMap<>();

    /// The time of the latest marker that lists each fingerprint.
    private final Map<String, Long> listedUntil = new HashMap<>();

    /// Ignores anything but markers.
    public static ErasureFilter of(List<EntryRow> rows) {
        var filter = new ErasureFilter();
        rows.stream().filter(row -> isMarker(row) && row.body() != null).forEach(filter::add);
        return filter;
    }

    public static boolean isMarker(EntryRow row) {
        return row.kind().equals(Erasure.KIND.word());
    }

    private void add(EntryRow marker) {
        erasedUntil.merge(marker.id(), marker.at(), Math::max);
        try {
            Erasure.KIND
                    .read(String.valueOf(marker.body()))
                    .rows()
                    .forEach(fingerprint -> listedUntil.merge(fingerprint, marker.at(), Math::max));
        } catch (IllegalArgumentException _) {
            // A damaged marker still covers its own id.
        }
    }

    public boolean covers(EntryRow row) {
        if (erasedUntil.isEmpty() || isMarker(row)) {
            return false;
        }
        return isErased(Erasure.id(row.kind(), row.id()), row.at())
                || (listsRows() && listedUntil.containsKey(Erasure.fingerprint(row)))
                || mentionsListedId(row.id())
                || (ImportLeftovers.BY_SUBMISSION.contains(row.kind()) && coversSubmission(row.id()));
    }

    private boolean isErased(String marker, long at) {
        return at <= erasedUntil.getOrDefault(marker, Long.MIN_VALUE);
    }

    private boolean mentionsListedId(String key) {
        return listsRows() && Erasure.randomIds(key).anyMatch(this::coversSubmission);
    }

    /// Whether any marker lists fingerprints.
    public boolean listsRows() {
        return !listedUntil.isEmpty();
    }

    public boolean coversSubmission(String id) {
        return listsRows() && listedUntil.containsKey(Erasure.fingerprint(id));
    }

    /// @param at when this version of the draft was saved
    public boolean coversDraft(String place, long at) {
        return mentionsListedId(place)
                || at <= listedUntil.getOrDefault(Erasure.draftFingerprint(place), Long.MIN_VALUE)
                || Stream.of(Erasable.Type.values()).anyMatch(type -> {
                    String form = DraftKey.OfText.form(type.draft("")).place();
                    return place.startsWith(form)
                            && isErased(Erasure.id(type.kind(), place.substring(form.length())), at);
                });
    }

    /// Whether a draft may be of something that was erased since, from before it had an id.
    boolean mayCoverNewForm(String place, long at) {
        return Stream.of(Erasable.Type.values())
                .filter(type -> place.startsWith(
                        DraftKey.OfText.form(type.draft(Erasable.NEW)).place()))
                .anyMatch(type -> erasedUntil.keySet().stream()
                        .anyMatch(marker -> marker.startsWith(Erasure.id(type.kind(), "")) && isErased(marker, at)));
    }

    /// @param pointer to the object that has the title, in the entry's JSON
    boolean coversTitle(EntryRow row, String pointer) {
        return listsRows() && listedUntil.containsKey(Erasure.titleFingerprint(row, pointer));
    }
}
