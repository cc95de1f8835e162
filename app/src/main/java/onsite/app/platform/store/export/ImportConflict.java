package onsite.app.platform.store.export;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import onsite.app.platform.store.ColumnCodecs;
import onsite.app.platform.store.LinkedKind;
import onsite.exercise.ExerciseId;
import org.jspecify.annotations.Nullable;

/// A record whose version in an imported file conflicts with the journal's.
///
/// @param number its position among the import's conflicts, from 1
/// @param kind of entry, or `submission`
/// @param name its display name, or else its id
/// @param replaceable false for an immutable record of what happened
/// @param fields those that differ
public record ImportConflict(int number, String kind, String id, String name, boolean replaceable, List<Field> fields) {
    /// The fields to take a display name from, best first.
    private static final List<String> NAMES = List.of("title", "company", "name", "question", "text", "exercise");

    /// @param here its text in the journal; may be empty, as may `there`, its text in the file
    public record Field(String name, String here, String there) {}

    public ImportConflict {
        fields = List.copyOf(fields);
    }

    /// @param here JSON; null if it was removed, and likewise `there`
    static ImportConflict of(
            int number, String kind, String id, boolean replaceable, @Nullable String here, @Nullable String there) {
        Map<String, String> ours = texts(here);
        Map<String, String> theirs = texts(there);
        Set<String> paths = new LinkedHashSet<>(ours.keySet());
        paths.addAll(theirs.keySet());
        List<Field> fields = here == null || there == null
                ? List.of(new Field("state", state(here), state(there)))
                : paths.stream()
                        .map(path -> new Field(last(path), ours.getOrDefault(path, ""), theirs.getOrDefault(path, "")))
                        .filter(field -> !field.here().equals(field.there()))
                        .toList();
        String name = NAMES.stream()
                .flatMap(wanted -> paths.stream().filter(path -> last(path).equals(wanted)))
                .map(path -> ours.getOrDefault(path, theirs.getOrDefault(path, id)))
                .findFirst()
                .orElse(id);
        boolean isOnExercise = kind.equals(LinkedKind.NOTE.word()) || kind.equals(LinkedKind.TUTOR.word());
        String shown = isOnExercise ? id.replaceFirst("^" + ExerciseId.PROBLEM + ":", "") : name;
        return new ImportConflict(number, kind, id, shown, replaceable, fields);
    }

    /// The display name of an entry, or else its id.
    static String name(String kind, String id, @Nullable String body) {
        return of(0, kind, id, false, body, body).name();
    }

    /// An identifier that is stable across imports.
    public String key() {
        return kind + "/" + id;
    }

    private static String state(@Nullable String json) {
        return json == null ? "removed" : "kept";
    }

    private static String last(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private static Map<String, String> texts(@Nullable String json) {
        Map<String, String> texts = new LinkedHashMap<>();
        if (json != null) {
            collect("", ColumnCodecs.json(json), texts);
        }
        return texts;
    }

    private static void collect(String path, JsonNode json, Map<String, String> texts) {
        if (json.isObject()) {
            json.properties().forEach(each -> collect(path + "/" + each.getKey(), each.getValue(), texts));
        } else if (!json.isNull()) {
            texts.put(path, json.isArray() ? json.toString() : json.asText());
        }
    }
}
