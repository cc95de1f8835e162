package onsite.harness;

import java.io.StringWriter;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.CharBuffer;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.DoubleSummaryStatistics;
import java.util.IdentityHashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.text.HumanFormat;
import org.jspecify.annotations.Nullable;

/// Writes a snapshot of a Java submission's stack and objects whenever its instrumented code calls [#at].
/// `onsite.runner.recording` describes the format. Never calls the submission's `toString`, `equals` or `hashCode`.
public final class StepRecorder {
    private static final int OBJECTS_MAX = 200;
    private static final int ITEMS_MAX = 100;
    private static final int CHARACTERS_MAX = 200;
    private static final long EXACT_MAX = 1L << 53;

    /// Set only while the thread that runs a test is being recorded, and not while we read its objects: a library's
    /// iterator can call the submission's comparator.
    private static final ThreadLocal<StepRecorder> CURRENT = new ThreadLocal<>();

    private final Consumer<String> steps;
    private final List<Frame> frames = new ArrayList<>();
    private final IdentityHashMap<Object, Integer> ids = new IdentityHashMap<>();
    private final Set<Object> reached = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> unread = new ArrayDeque<>();

    /// @param variables names and values, alternating
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Frame(
            long depth, String name, int line, @Nullable Object[] variables) {}

    private StepRecorder(Consumer<String> steps) {
        this.steps = steps;
    }

    /// Records the current thread from now on.
    static void start(Consumer<String> steps) {
        CURRENT.set(new StepRecorder(steps));
    }

    /// @param event `line`, `return`, or `exit` for a method without a result
    /// @param variables names and values, alternating
    public static void at(@Nullable Object result, String event, String name, int line, @Nullable Object[] variables) {
        StepRecorder recorder = CURRENT.get();
        if (recorder == null) {
            return;
        }
        CURRENT.remove();
        // Counting frames needs no try and finally around each method, and survives exceptions.
        long depth = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(stack -> stack.filter(frame -> isSubmitted(frame.getDeclaringClass()))
                        .count());
        recorder.frames.removeIf(frame -> frame.depth() >= depth);
        recorder.frames.add(new Frame(depth, name, line, variables));
        recorder.steps.accept(recorder.snapshot(event, result));
        if (!event.equals("line")) {
            recorder.frames.removeLast();
        }
        CURRENT.set(recorder);
    }

    private static boolean isSubmitted(Class<?> type) {
        return type.getClassLoader() instanceof MemoryClassLoader;
    }

    private String snapshot(String event, @Nullable Object result) {
        reached.clear();
        String head = event.equals("line")
                ? "line\""
                : "return\"" + (event.equals("return") ? ",\"value\":" + value(result) : "");
        var stack = new ArrayDeque<String>();
        for (Frame frame : frames.reversed()) { // the innermost first, so that it gets its share of the objects
            var variables = new StringJoiner(",", "{", "}");
            for (int i = 0; i < frame.variables().length; i += 2) {
                variables.add(value(frame.variables()[i]) + ":" + value(frame.variables()[i + 1]));
            }
            stack.push(
                    "{\"name\":" + quoted(frame.name()) + ",\"line\":" + frame.line() + ",\"vars\":" + variables + "}");
        }
        var heap = new StringJoiner(",");
        for (Object each = unread.poll(); each != null; each = unread.poll()) {
            heap.add("\"" + ids.get(each) + "\":{\"type\":"
                    + quoted(each.getClass().getSimpleName()) + "," + contents(each) + "}");
        }
        return "{\"event\":\"" + head + ",\"frames\":[" + String.join(",", stack) + "],\"heap\":{" + heap + "}}";
    }

    private String value(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case Boolean _, Integer _, Short _, Byte _ -> value.toString();
            case Long number -> -EXACT_MAX < number && number < EXACT_MAX ? number.toString() : text(number.toString());
            case Double _, Float _ ->
                Double.isFinite(((Number) value).doubleValue()) ? value.toString() : text(value.toString());
            case Character letter -> quoted(letter.toString());
            case String _, StringBuilder _, StringBuffer _ -> {
                var letters = (CharSequence) value;
                yield letters.length() <= CHARACTERS_MAX
                        ? quoted(letters)
                        : text(quoted(letters.subSequence(0, CHARACTERS_MAX)) + "…");
            }
            case StringJoiner _, StringWriter _, CharBuffer _
            when !isSubmitted(value.getClass()) -> value(value.toString());
            case AtomicBoolean flag -> String.valueOf(flag.get());
            case OptionalInt _,
                    OptionalLong _,
                    OptionalDouble _,
                    IntSummaryStatistics _,
                    LongSummaryStatistics _,
                    DoubleSummaryStatistics _,
                    TemporalAccessor _,
                    TemporalAmount _,
                    Pattern _,
                    UUID _
            when !isSubmitted(value.getClass()) -> text(HumanFormat.truncate(value.toString(), CHARACTERS_MAX));
            case Enum<?> constant -> text(constant.name());
            case Number number
            when !isSubmitted(number.getClass()) -> text(HumanFormat.truncate(number.toString(), CHARACTERS_MAX));
            default -> reference(value);
        };
    }

    private String reference(Object object) {
        if (object.getClass().isHidden()) {
            return text("lambda");
        }
        if (!reached.contains(object) && reached.size() >= OBJECTS_MAX) {
            return text(object.getClass().getSimpleName() + "…");
        }
        if (reached.add(object)) {
            unread.add(object);
        }
        ids.putIfAbsent(object, ids.size() + 1);
        return "{\"ref\":" + ids.get(object) + "}";
    }

    private String contents(Object object) {
        var fields = new StringJoiner(",", "\"kind\":\"object\",\"fields\":{", "}");
        try {
            if (object.getClass().isArray()) {
                return list(Array.getLength(object), i -> value(Array.get(object, i)));
            } else if (object instanceof AtomicIntegerArray array) {
                return list(array.length(), i -> value(array.get(i)));
            } else if (object instanceof AtomicLongArray array) {
                return list(array.length(), i -> value(array.get(i)));
            } else if (object instanceof AtomicReferenceArray<?> array) {
                return list(array.length(), i -> value(array.get(i)));
            } else if (object instanceof BitSet bits) {
                return items("set", bits.cardinality(), bits.stream().mapToObj(this::value));
            } else if (object instanceof Collection<?> all) {
                return items(
                        all instanceof Set ? "set" : "list",
                        all.size(),
                        all.stream().map(this::value));
            } else if (object instanceof Map<?, ?> map) { // get() would reorder a LinkedHashMap that's an LRU cache
                return items("map", map.size(), map.entrySet().stream().map(this::pair));
            } else if (object instanceof Map.Entry<?, ?> entry && !isSubmitted(object.getClass())) {
                fields.add("\"key\":" + value(entry.getKey())).add("\"value\":" + value(entry.getValue()));
            } else if (object instanceof Optional<?> optional) {
                optional.ifPresent(content -> fields.add("\"value\":" + value(content)));
            } else if (object instanceof AtomicReference<?> holder) {
                fields.add("\"value\":" + value(holder.get()));
            }
            for (Class<?> type = object.getClass(); type != null && isSubmitted(type); type = type.getSuperclass()) {
                for (Field field : type.getDeclaredFields()) {
                    boolean constant =
                            Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers());
                    if (!field.isSynthetic() && !constant) {
                        field.setAccessible(true);
                        fields.add(quoted(field.getName()) + ":" + value(field.get(object)));
                    }
                }
            }
        } catch (ReflectiveOperationException | RuntimeException _) {
            // a collection in the middle of a change, seen from its comparator
        }
        return fields.toString();
    }

    private String pair(Map.Entry<?, ?> entry) {
        return "[" + value(entry.getKey()) + "," + value(entry.getValue()) + "]";
    }

    private static String list(int size, IntFunction<String> item) {
        return items("list", size, IntStream.range(0, size).mapToObj(item));
    }

    private static String items(String kind, int size, Stream<String> items) {
        return "\"kind\":\"" + kind + "\",\"size\":" + size + ",\"items\":"
                + items.limit(ITEMS_MAX).collect(Collectors.joining(",", "[", "]"));
    }

    private static String text(String text) {
        return "{\"text\":" + quoted(text) + "}";
    }

    private static String quoted(CharSequence text) {
        var out = new StringBuilder();
        JsonWriter.string(out, text);
        return out.toString();
    }
}
