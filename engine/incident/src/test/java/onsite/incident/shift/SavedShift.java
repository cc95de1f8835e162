package onsite.incident.shift;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import onsite.incident.drill.TestDrills;

/// A shift's events, stored as one JSON object per line, so that it can be rated again without a shop.
///
/// @param script such as `careful`, or `listed-2` for the second shop of a script
record SavedShift(String slug, int seed, String script, List<ShiftEvent> events) {
    private static final ObjectMapper JSON = new ObjectMapper();

    SavedShift {
        events = List.copyOf(events);
    }

    static String fileName(String slug, int seed, String script) {
        return slug + "." + seed + "." + script + ".jsonl";
    }

    String fileName() {
        return fileName(slug, seed, script);
    }

    OnCallShift shift() {
        return new OnCallShift(TestDrills.drill(slug), events);
    }

    void write(Path folder) throws IOException, ReflectiveOperationException {
        var lines = new ArrayList<String>();
        for (ShiftEvent event : events) {
            ObjectNode line =
                    JSON.createObjectNode().put("event", event.getClass().getSimpleName());
            for (RecordComponent part : event.getClass().getRecordComponents()) {
                switch (part.getAccessor().invoke(event)) {
                    case Optional<?> value -> value.ifPresent(it -> line.putPOJO(part.getName(), it));
                    case OptionalInt value -> value.ifPresent(it -> line.put(part.getName(), it));
                    case Object value -> line.putPOJO(part.getName(), value);
                }
            }
            lines.add(JSON.writeValueAsString(line));
        }
        Path draft = Files.write(folder.resolve(fileName() + ".part"), lines);
        Files.move(draft, folder.resolve(fileName()), StandardCopyOption.ATOMIC_MOVE);
    }

    static SavedShift read(Path file) throws IOException, ReflectiveOperationException {
        var events = new ArrayList<ShiftEvent>();
        for (String line : Files.readAllLines(file)) {
            events.add(event(JSON.readTree(line)));
        }
        String[] name = String.valueOf(file.getFileName()).split("\\.", -1);
        return new SavedShift(name[0], Integer.parseInt(name[1]), name[2], events);
    }

    private static ShiftEvent event(JsonNode line) throws ReflectiveOperationException {
        Class<? extends ShiftEvent> type = Class.forName(
                        ShiftEvent.class.getName() + "$" + line.path("event").asText())
                .asSubclass(ShiftEvent.class);
        RecordComponent[] parts = type.getRecordComponents();
        return type.getDeclaredConstructor(
                        Stream.of(parts).map(RecordComponent::getType).toArray(Class<?>[]::new))
                .newInstance(Stream.of(parts)
                        .map(part -> value(part, line.path(part.getName())))
                        .toArray());
    }

    private static Object value(RecordComponent part, JsonNode json) {
        if (part.getType() == OptionalInt.class) {
            return json.isMissingNode() ? OptionalInt.empty() : OptionalInt.of(json.asInt());
        }
        if (part.getType() == Optional.class && part.getGenericType() instanceof ParameterizedType optional) {
            return json.isMissingNode()
                    ? Optional.empty()
                    : Optional.of(JSON.convertValue(json, (Class<?>) optional.getActualTypeArguments()[0]));
        }
        return JSON.convertValue(json, part.getType());
    }
}
