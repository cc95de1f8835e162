package onsite.catalog.yaml;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// Ids that must differ in several files. Within one list, [Binder] compares them.
public final class Ids {
    private final Map<String, Place> places = new HashMap<>();

    private record Place(Path file, int line) {}

    /// Takes the ids of one file, and reports those that another file already uses.
    public Consumer<YamlValue> in(Path file) {
        return id -> {
            var earlier = places.putIfAbsent(id.toString(), new Place(file, id.line()));
            if (earlier != null && !earlier.file.equals(file)) {
                id.mistake(id + " is already used at " + earlier.file + ":" + earlier.line + ": change one of them");
            }
        };
    }
}
