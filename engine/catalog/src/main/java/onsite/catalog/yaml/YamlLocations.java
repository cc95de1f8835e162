package onsite.catalog.yaml;

import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;

/// Maps each bound record to its place in the YAML file, so that validators can report errors at the right line.
public final class YamlLocations {
    private final IdentityHashMap<Record, Place> places = new IdentityHashMap<>();

    private record Place(YamlValue whole, Map<String, YamlValue> values) {}

    YamlLocations() {}

    void put(Record record, YamlValue whole, Map<String, YamlValue> values) {
        places.put(record, new Place(whole, values));
    }

    public YamlValue of(Record record) {
        return place(record).whole();
    }

    public boolean has(Record record, String key) {
        return place(record).values().containsKey(key);
    }

    /// The value of a key, or the record itself if it doesn't have the key.
    public YamlValue of(Record record, String key) {
        Place place = place(record);
        return place.values().getOrDefault(key, place.whole());
    }

    private Place place(Record record) {
        return Optional.ofNullable(places.get(record))
                .orElseThrow(() -> new IllegalArgumentException(record + " is not in this file"));
    }

    /// Reports references that aren't in `known`. Reports nothing if `known` is empty, because its files may be
    /// broken.
    ///
    /// @param key the key that holds the references
    /// @param what the kind of thing they refer to, such as `theme`
    public void requireKnown(Record record, String key, Collection<?> words, Collection<String> known, String what) {
        for (Object word : words) {
            String text = word.toString();
            if (!known.isEmpty() && !known.contains(text)) {
                of(record, key).element(text).unknown(text, known, what);
            }
        }
    }

    /// Reports records that have the same value for a key. Records without the key are ignored.
    public void requireDistinct(Collection<?> records, String key) {
        var lines = new HashMap<String, Integer>();
        for (Object record : records) {
            Place place = places.get(record);
            YamlValue value = place == null ? null : place.values().get(key);
            Integer earlier = value == null ? null : lines.putIfAbsent(value.toString(), value.line());
            if (value != null && earlier != null) {
                value.mistake(
                        "the " + key + " " + value + " is already used on line " + earlier + ": change one of them");
            }
        }
    }
}
