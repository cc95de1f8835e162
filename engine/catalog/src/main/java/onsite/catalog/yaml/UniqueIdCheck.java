package onsite.catalog.yaml;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// Checks that ids are unique across files. Within one list, [YamlBinder] checks them.
public final class UniqueIdCheck {
    private final Map<String, Place> places = new HashMap<>();

    private record Place(Path file, int line) {}

    /// Returns a consumer for one file's ids, which reports those that another file already uses.
    public Consumer<YamlValue> in(Path file) {
        return id -> {
            var earlier = places.putIfAbsent(id.toString(), new Place(file, id.line()));
            if (earlier != null && !earlier.file.equals(file)) {
                id.mistake(id + " is already used at " + earlier.file + ":" + earlier.line + ": change one of them");
            }
        };
    }
}
