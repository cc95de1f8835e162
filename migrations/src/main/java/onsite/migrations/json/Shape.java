package onsite.migrations.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.exercise.KebabCaseEnum;

/// Copies an object's fields, and fills in those that older versions left out. A method throws
/// `IllegalArgumentException` if a field that has no default is unusable.
public final class Shape {
    private final JsonNode old;
    private final ObjectNode copy = Json.object();

    private Shape(JsonNode old) {
        this.old = old;
    }

    public static Shape of(JsonNode old) {
        if (!old.isObject()) {
            throw new IllegalArgumentException("an object is missing");
        }
        return new Shape(old);
    }

    public ObjectNode json() {
        return copy;
    }

    public Shape set(String name, JsonNode value) {
        copy.set(name, value);
        return this;
    }

    public Shape texts(String... names) {
        Stream.of(names).forEach(name -> copy.put(name, old.path(name).asText("")));
        return this;
    }

    public Shape flags(String... names) {
        Stream.of(names).forEach(name -> copy.put(name, old.path(name).asBoolean()));
        return this;
    }

    public Shape integers(int missing, String... names) {
        Stream.of(names).forEach(name -> copy.put(name, old.path(name).asLong(missing)));
        return this;
    }

    /// Takes the values as they are.
    public Shape any(JsonNode missing, String... names) {
        Stream.of(names).forEach(name -> copy.set(name, old.hasNonNull(name) ? old.path(name) : missing));
        return this;
    }

    /// Takes the elements as they are.
    public Shape lists(String... names) {
        return any(Json.array(Stream.empty()), names);
    }

    public Shape list(String name, Function<JsonNode, ? extends JsonNode> element) {
        return set(name, Json.array(old.path(name).valueStream().map(element)));
    }

    public Shape required(String name, Function<JsonNode, ? extends JsonNode> value) {
        return set(name, value.apply(old.path(name)));
    }

    /// Leaves it out if it's missing or unusable.
    public Shape optional(String name, Function<JsonNode, ? extends JsonNode> value) {
        if (old.hasNonNull(name)) {
            Database.attempt(() -> value.apply(old.path(name))).ifPresent(json -> copy.set(name, json));
        }
        return this;
    }

    /// Accepts the ids of an enum.
    public static <E extends Enum<E> & KebabCaseEnum> Function<JsonNode, JsonNode> oneOf(Class<E> type) {
        return only(id -> KebabCaseEnum.of(type, id.asText()).isPresent());
    }

    public static Function<JsonNode, JsonNode> only(Predicate<JsonNode> fits) {
        return value -> {
            if (!fits.test(value)) {
                throw new IllegalArgumentException("a value is unusable");
            }
            return value;
        };
    }
}
