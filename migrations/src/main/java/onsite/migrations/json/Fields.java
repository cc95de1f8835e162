package onsite.migrations.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.text.HumanFormat;

/// Turns the string fields in which timed sessions stored an event into its record. Each method takes some fields
/// out, and gives a missing one the value that it had.
public final class Fields {
    private final Map<String, String> unread;
    private final ObjectNode record = Json.object();

    private Fields(Map<String, String> unread) {
        this.unread = unread;
    }

    /// Empty if the entry is a record already.
    public static Optional<Map<String, String>> of(Journal.Entry entry) {
        if (!entry.body().path("fields").isObject()) {
            return Optional.empty();
        }
        Map<String, String> fields = new TreeMap<>();
        entry.body().path("fields").forEachEntry((name, value) -> fields.put(name, value.asText()));
        return Optional.of(fields);
    }

    /// @param tag the field that names the record, in kebab case
    public static Fields event(Map<String, String> fields, String tag) {
        var event = new Fields(new TreeMap<>(fields));
        return event.named(Stream.of(event.take(tag).split("-", -1))
                .map(HumanFormat::capitalize)
                .collect(Collectors.joining()));
    }

    public Fields named(String type) {
        record.put("type", type);
        return this;
    }

    public String type() {
        return record.path("type").asText();
    }

    public ObjectNode json() {
        return record;
    }

    public String take(String name) {
        return Objects.requireNonNullElse(unread.remove(name), "");
    }

    public Fields set(String name, JsonNode value) {
        record.set(name, value);
        return this;
    }

    public Fields texts(String... names) {
        Stream.of(names).forEach(name -> record.put(name, take(name)));
        return this;
    }

    public Fields optionalTexts(String... names) {
        Stream.of(names)
                .filter(name -> !unread.getOrDefault(name, "").isEmpty())
                .forEach(this::texts);
        return this;
    }

    public Fields flags(String... names) {
        Stream.of(names).forEach(name -> record.put(name, !take(name).isEmpty()));
        return this;
    }

    public Fields numbers(String... names) {
        Stream.of(names).forEach(name -> record.put(name, isNumber(name) ? Integer.parseInt(take(name)) : 0));
        return this;
    }

    public Fields optionalNumbers(String... names) {
        Stream.of(names).filter(this::isNumber).forEach(this::numbers);
        return this;
    }

    private boolean isNumber(String name) {
        return unread.getOrDefault(name, "").matches("\\d{1,9}");
    }

    /// Lists whose words were separated by spaces.
    public Fields words(String... names) {
        Stream.of(names).forEach(name -> record.set(name, Json.write(split(take(name)))));
        return this;
    }

    public static List<String> split(String words) {
        return Stream.of(words.split(" ", -1)).filter(word -> !word.isEmpty()).toList();
    }

    /// @throws IllegalArgumentException unless the field's text is a JSON object
    public Fields object(String name) {
        return set(name, Json.object(take(name)).orElseThrow(() -> new IllegalArgumentException(name + " is damaged")));
    }

    /// A map of all other fields.
    public Fields rest(String name) {
        return rest(name, TextNode::valueOf);
    }

    public Fields rest(String name, Function<String, ? extends JsonNode> value) {
        ObjectNode rest = record.putObject(name);
        unread.forEach((key, text) -> rest.set(key, value.apply(text)));
        return this;
    }
}
