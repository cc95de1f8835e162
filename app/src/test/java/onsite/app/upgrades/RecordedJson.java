package onsite.app.upgrades;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import onsite.exercise.Language;

/// Compares JSON with what an older version returned. New fields are fine.
final class RecordedJson {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// Processors differ in the last digits of a power.
    private static final double ROUNDING = 1e-6;

    private final List<String> differences = new ArrayList<>();

    private RecordedJson() {}

    /// Names each value that is missing or different, with its place.
    static List<String> differences(JsonNode recorded, String now) throws JsonProcessingException {
        var all = new RecordedJson();
        all.compare("", recorded, JSON.readTree(now));
        return all.differences;
    }

    /// Names each field that is missing or has another type. Values may differ, and a null says
    /// nothing about the type.
    static List<String> lostFields(JsonNode recorded, String now) throws JsonProcessingException {
        return lostFields("", recorded, JSON.readTree(now)).toList();
    }

    private static Stream<String> lostFields(String place, JsonNode recorded, JsonNode now) {
        if (now.isMissingNode()) {
            return Stream.of(place + " is missing");
        }
        if (now.isNull() || recorded.isNull()) {
            return Stream.empty();
        }
        if (now.getNodeType() != recorded.getNodeType()) {
            return Stream.of(place + " was " + recorded.getNodeType() + " and is " + now.getNodeType());
        }
        if (recorded.isArray()) {
            return recorded.valueStream()
                    .filter(_ -> !now.isEmpty())
                    .filter(old -> now.valueStream()
                            .noneMatch(
                                    each -> lostFields("", old, each).findAny().isEmpty()))
                    .flatMap(old -> lostFields(place + "[]", old, now.get(0)))
                    .distinct();
        }
        return recorded.propertyStream()
                .flatMap(field -> lostFields(place + "/" + field.getKey(), field.getValue(), now.path(field.getKey())));
    }

    private void compare(String place, JsonNode recorded, JsonNode now) {
        if (recorded.isObject() && now.isObject()) {
            recorded.properties()
                    .forEach(
                            field -> compare(place + "/" + field.getKey(), field.getValue(), now.path(field.getKey())));
        } else if (recorded.isArray()
                && now.isArray()
                && (recorded.size() == now.size() || hasMoreLanguages(place, recorded, now))) {
            for (int i = 0; i < recorded.size(); i++) {
                compare(place + "/" + i, recorded.get(i), now.get(i));
            }
        } else if (!isSame(recorded, now)) {
            differences.add(place + " was " + recorded + (now.isMissingNode() ? "" : " and is " + now));
        }
    }

    /// A problem's languages may be followed by new ones.
    private static boolean hasMoreLanguages(String place, JsonNode recorded, JsonNode now) {
        return place.matches("(/\\d+)?/languages")
                && recorded.size() == Language.CORE.size()
                && now.size() > recorded.size();
    }

    private static boolean isSame(JsonNode recorded, JsonNode now) {
        return recorded.isNumber() && now.isNumber()
                ? Math.abs(recorded.doubleValue() - now.doubleValue()) <= ROUNDING
                : recorded.equals(now);
    }
}
