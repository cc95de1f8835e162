package onsite.app.platform.store;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import onsite.app.platform.text.RecordJson;
import org.jspecify.annotations.Nullable;

/// The type of a journal entry. The feature that writes it declares it, and the [JournalSchema] lists it.
///
/// @param word its name in the database and in exports
/// @param type of the record that an entry holds, whose constructor validates it
/// @param parser throws `IllegalArgumentException` for an invalid record, with a message that says why
public record JournalEntryKind<T>(String word, Class<T> type, Set<Trait> traits, Function<String, T> parser) {
    /// How imports treat a kind.
    public enum Trait {
        /// The person writes it, so an import reports a version that changed on both computers.
        WRITTEN,
        /// Its newest row wins, so an import can be undone. [#WRITTEN] implies that.
        LATEST_WINS,
        /// People count it by id: a note is one note, however many versions it has.
        COUNTED_BY_ID,
        /// Onsite computes it, so two computers can differ without anybody's edit.
        COMPUTED,
        /// It may hold private speech, so only the newest row for an id stays.
        HOLDS_SPEECH
    }

    /// Form values by field name.
    public record Fields(Map<String, String> fields) {
        public Fields {
            fields = Map.copyOf(fields);
        }
    }

    /// A line or two.
    public record Text(String text) {
        public static final int CHARACTERS_MAX = 500;

        public Text {
            if (text.length() > CHARACTERS_MAX) {
                throw new IllegalArgumentException("a text can have at most " + CHARACTERS_MAX + " characters");
            }
        }
    }

    public static <T> JournalEntryKind<T> of(String word, Class<T> type, Trait... traits) {
        return new JournalEntryKind<>(word, type, Set.of(traits), json -> RecordJson.read(json, type));
    }

    /// Tries a quicker parser first, which returns empty for whatever it doesn't know.
    public JournalEntryKind<T> parsedFirstBy(Function<String, Optional<T>> quick) {
        return new JournalEntryKind<>(
                word, type, traits, json -> quick.apply(json).orElseGet(() -> read(json)));
    }

    /// Whether the kind with this name exists, and has a trait.
    public static boolean has(String word, Trait trait) {
        JournalEntryKind<?> kind = Installed.KINDS.get(word);
        return kind != null && kind.traits.contains(trait);
    }

    /// @throws IllegalArgumentException if there is no such kind
    public static JournalEntryKind<?> named(String word) {
        JournalEntryKind<?> kind = Installed.KINDS.get(word);
        if (kind == null) {
            throw new IllegalArgumentException("'kind' must be one of " + Installed.KINDS.keySet());
        }
        return kind;
    }

    /// @throws IllegalArgumentException if the record is invalid; the message says why
    public T read(String body) {
        return parser.apply(body);
    }

    /// @param body null for a tombstone
    /// @throws IllegalArgumentException as [#read] does
    public void check(@Nullable String body) {
        if (body != null) {
            read(body);
        }
    }

    public String write(T body) {
        return RecordJson.write(body, type);
    }

    /// Loads every feature's records, so only what handles a whole journal uses it.
    private static final class Installed {
        static final Map<String, JournalEntryKind<?>> KINDS = JournalSchema.INSTALLED.kinds().stream()
                .collect(Collectors.toUnmodifiableMap(JournalEntryKind::word, kind -> kind));
    }
}
