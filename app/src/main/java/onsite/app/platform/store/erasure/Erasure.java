package onsite.app.platform.store.erasure;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.catalog.file.Sha256Builder;

/// The marker that an erased thing leaves in the journal and in exports. It has none of the thing's content.
///
/// Its id is [#id]. It covers every entry of that kind and id up to its own time, and whatever it lists.
///
/// @param rows the fingerprints of entries, drafts, titles, and random ids. Such an id covers the submission that has
///     it, and every entry and draft whose key mentions it
/// @param revisions how many of the entries were versions of an application or a plan, which calendars count
public record Erasure(List<String> rows, int revisions) {
    /// The marker of something that was erased, keyed by [#id].
    public static final JournalEntryKind<Erasure> KIND =
            JournalEntryKind.of("erasure", Erasure.class, Trait.LATEST_WINS);

    /// The id of the marker that erasing everything leaves. It covers nothing, so that an export can be imported again.
    public static final String EVERYTHING = "everything";

    /// The id of a marker that only tells caches to start over. Like [#EVERYTHING], it's never exported.
    public static final String CHANGE = "change";

    private static final Pattern RANDOM_ID = Pattern.compile("(?<![0-9a-z])[0-9a-z]{26}(?![0-9a-z])");
    private static final int FINGERPRINT_DIGITS = 16;

    public Erasure {
        rows = List.copyOf(rows);
        if (revisions < 0) {
            throw new IllegalArgumentException("'revisions' must be at least 0, not " + revisions);
        }
    }

    /// The id of the marker for an entry.
    public static String id(String kind, String entry) {
        return kind + "/" + entry;
    }

    /// Identifies an entry on every computer. It doesn't depend on the body.
    public static String fingerprint(EntryRow row) {
        return fingerprint(id(row.kind(), row.id()) + "@" + row.at());
    }

    /// The ids of sessions, submissions, stories and the like in an entry's id or a draft's place.
    static Stream<String> randomIds(String key) {
        return RANDOM_ID.matcher(key).results().map(MatchResult::group);
    }

    static String draftFingerprint(String place) {
        return fingerprint("draft " + place);
    }

    /// @param pointer to the object that has the title, in the entry's JSON
    static String titleFingerprint(EntryRow row, String pointer) {
        return fingerprint("title " + fingerprint(row) + pointer);
    }

    /// @param name such as a submission's id
    public static String fingerprint(String name) {
        return new Sha256Builder().add(name).hex().substring(0, FINGERPRINT_DIGITS);
    }
}
