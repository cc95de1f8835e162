package onsite.app.platform.session;

import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import onsite.app.platform.session.SessionEventLog.StoredSession;
import onsite.app.platform.text.RecordJson;
import onsite.coach.session.TimedEvent;
import onsite.exercise.ExerciseId;
import onsite.exercise.KebabCaseEnum;

/// Maps the records of a sealed interface to stored string fields, and back. The names of those records and of their
/// components are therefore part of the data format.
///
/// | component | stored as | if missing or malformed |
/// |---|---|---|
/// | `String` | itself | empty |
/// | `boolean` | `yes`, or empty | false |
/// | `int` | digits | 0 |
/// | `List<String>` | words, separated by spaces | empty |
/// | an enum, an [ExerciseId], a type from [#with] | its text | the event is skipped |
/// | an `Optional` of those | its text, or no field | empty |
/// | another record | its own components | |
/// | `Map<String, T>` | all other fields | |
public final class EventCodec<V> {
    private record Scalar<T>(Class<T> type, Function<String, T> parse, Function<T, String> print) {
        String text(Object value) {
            return print.apply(type.cast(value));
        }
    }

    private final Class<V> events;
    private final String tag;
    private final Map<Type, Scalar<?>> scalars;

    private final UnaryOperator<Map<String, String>> upgrade;

    private EventCodec(
            Class<V> events, String tag, Map<Type, Scalar<?>> scalars, UnaryOperator<Map<String, String>> upgrade) {
        this.upgrade = upgrade;
        this.events = events;
        this.tag = tag;
        this.scalars = scalars;
    }

    /// @param tag the field that names the record, in kebab case. If it's empty, an event is of the first record whose
    ///     first component it has
    public static <V> EventCodec<V> of(Class<V> events, String tag) {
        return new EventCodec<>(events, tag, Map.of(), UnaryOperator.identity())
                .with(String.class, text -> text, text -> text)
                .with(ExerciseId.class, ExerciseId::of, ExerciseId::text);
    }

    /// Stores a type in one field.
    ///
    /// @param parse throws `IllegalArgumentException` for malformed text
    public <T> EventCodec<V> with(Class<T> type, Function<String, T> parse, Function<T, String> print) {
        var more = new HashMap<>(scalars);
        more.put(type, new Scalar<>(type, parse, print));
        return new EventCodec<>(events, tag, more, upgrade);
    }

    /// Rewrites the stored fields of earlier versions before reading them.
    public EventCodec<V> upgrading(UnaryOperator<Map<String, String>> fields) {
        return new EventCodec<>(events, tag, scalars, fields);
    }

    public <T> EventCodec<V> withJson(Class<T> type) {
        return with(type, json -> RecordJson.read(json, type), RecordJson::write);
    }

    /// Skips unknown and malformed events, which an edited export can contain.
    public List<TimedEvent<V>> read(StoredSession stored) {
        return stored.events().stream()
                .flatMap(each -> read(each.fields()).map(event -> new TimedEvent<>(event, each.at())).stream())
                .toList();
    }

    public Optional<V> read(Map<String, String> fields) {
        var unread = new HashMap<>(upgrade.apply(fields));
        String name = unread.remove(tag);
        try {
            return Stream.of(events.isSealed() ? events.getPermittedSubclasses() : new Class<?>[] {events})
                    .filter(type -> tag.isEmpty()
                            ? fields.containsKey(type.getRecordComponents()[0].getName())
                            : name(type).equals(name))
                    .findFirst()
                    .map(type -> events.cast(readRecord(type, unread)));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    public Map<String, String> write(V event) {
        var fields = new HashMap<String, String>();
        writeRecord(event, fields);
        if (!tag.isEmpty()) {
            fields.put(tag, name(event.getClass()));
        }
        return fields;
    }

    private static String name(Class<?> type) {
        return type.getSimpleName().replaceAll("(?<=.)(?=\\p{Upper})", "-").toLowerCase(Locale.ROOT);
    }

    /// @param unread loses each field that's read, so a `Map` must be the last component
    private Object readRecord(Class<?> type, Map<String, String> unread) {
        var values = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            values.add(readComponent(component, unread));
        }
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(values.toArray());
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof IllegalArgumentException invalid ? invalid : new IllegalStateException(e);
        }
    }

    private Object readComponent(RecordComponent component, Map<String, String> unread) {
        Class<?> type = component.getType();
        if (type == Map.class) {
            var values = new HashMap<String, Object>();
            unread.forEach((name, text) -> values.put(name, parse(element(component), text)));
            return Map.copyOf(values);
        }
        if (type.isRecord() && !scalars.containsKey(type)) {
            return readRecord(type, unread);
        }
        String text = Optional.ofNullable(unread.remove(component.getName())).orElse("");
        if (type == Optional.class) {
            try {
                return text.isEmpty() ? Optional.empty() : Optional.of(parse(element(component), text));
            } catch (IllegalArgumentException _) {
                return Optional.empty();
            }
        }
        return parse(type, text);
    }

    /// The last type argument: `T` of `Optional<T>` or `Map<String, T>`.
    private static Class<?> element(RecordComponent component) {
        return (Class<?>) List.of(((ParameterizedType) component.getGenericType()).getActualTypeArguments())
                .getLast();
    }

    private Object parse(Class<?> type, String text) {
        if (type == boolean.class) {
            return !text.isEmpty();
        }
        if (type == int.class) {
            return text.matches("\\d{1,6}") ? Integer.parseInt(text) : 0;
        }
        if (type == List.class) {
            return Stream.of(text.split(" ")).filter(word -> !word.isEmpty()).toList();
        }
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants())
                    .filter(each -> ((KebabCaseEnum) each).id().equals(text))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is no " + type.getSimpleName()));
        }
        // A JSON parser returns null for `null`.
        return Optional.<Object>ofNullable(scalar(type).parse().apply(text))
                .orElseThrow(() -> new IllegalArgumentException("a " + type.getSimpleName() + " is missing"));
    }

    private void writeRecord(Object record, Map<String, String> fields) {
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            String name = component.getName();
            switch (value(component, record)) {
                case Map<?, ?> rest -> rest.forEach((key, each) -> fields.putIfAbsent((String) key, print(each)));
                case Optional<?> optional -> optional.ifPresent(each -> fields.put(name, print(each)));
                case Object value
                when component.getType().isInterface() && scalars.containsKey(component.getType()) ->
                    fields.put(name, scalar(component.getType()).text(value));
                case Record nested when !scalars.containsKey(nested.getClass()) -> writeRecord(nested, fields);
                case Object value -> fields.put(name, print(value));
            }
        }
    }

    private static Object value(RecordComponent component, Object record) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private String print(Object value) {
        return switch (value) {
            case Boolean yes -> yes ? "yes" : "";
            case Integer number -> number.toString();
            case List<?> words ->
                String.join(" ", words.stream().map(String::valueOf).toList());
            case KebabCaseEnum each -> each.id();
            default -> scalar(value.getClass()).text(value);
        };
    }

    private Scalar<?> scalar(Class<?> type) {
        return Optional.ofNullable(scalars.get(type))
                .orElseThrow(() -> new IllegalStateException("An event can't store a " + type.getName()));
    }
}
