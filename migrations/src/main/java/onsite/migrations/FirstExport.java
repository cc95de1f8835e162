package onsite.migrations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import onsite.migrations.ExportFormat.Row;

/// Translates an export of version 1 to rows of the tables that Onsite had then.
final class FirstExport {
    static final int VERSION = 1;

    /// The version of those tables.
    static final int TABLES = 80;

    /// The lists that every export of this format has.
    static final Set<String> REQUIRED = Set.of("submissions", "interview", "drafts");

    /// Fields whose JSON the tables store as text.
    private static final Set<String> JSON = Set.of("files", "inputs", "judgement", "body");

    private int drafts;

    /// @return the table with most of a list's data; it may not exist
    static String table(String list) {
        return switch (list) {
            case "interview" -> "interview_events";
            case "sessions" -> "session_event";
            case "sessionCode" -> "drafts";
            default -> snakeCase(list);
        };
    }

    List<Row> rows(String list, JsonNode record) {
        if (!(record instanceof ObjectNode json)) {
            throw new IllegalArgumentException("it must be a JSON object");
        }
        return switch (list) {
            case "submissions" -> submission(json);
            case "drafts" -> draft(values(json).getOrDefault("problem", ""), json);
            case "sessionCode" ->
                draft(json.path("session").asText() + "/" + json.path("item").asText(), json);
            default -> List.of(new Row(table(list), values(json)));
        };
    }

    private static List<Row> submission(ObjectNode json) {
        Map<String, Object> submission = values(json);
        submission.put("owed", 0);
        List<Row> rows = new ArrayList<>();
        rows.add(new Row("submissions", submission));
        if (json.hasNonNull("judgement")) {
            Map<String, Object> judgement = values(json);
            judgement.put("submission", json.path("id").asText());
            judgement.put("verdict", json.path("judgement").path("verdict").asText());
            judgement.put("at", judgement.getOrDefault("judged_at", ""));
            judgement.put("explained", 1);
            rows.add(new Row("judgements", judgement));
        }
        return rows;
    }

    private List<Row> draft(Object place, ObjectNode json) {
        drafts++;
        Map<String, Object> draft = values(json);
        draft.put("place", place);
        draft.put("version", drafts);
        draft.put("writer", "v" + drafts);
        draft.put("edit", 0);
        List<Row> rows = new ArrayList<>();
        rows.add(new Row("drafts", draft));
        for (JsonNode each : json.path("earlier")) {
            Map<String, Object> earlier = values(each);
            earlier.put("place", place);
            earlier.put("language", json.path("language").asText());
            rows.add(new Row("drafts_earlier", earlier));
        }
        return rows.reversed(); // the export has the newest first, the table the oldest
    }

    private static Map<String, Object> values(JsonNode json) {
        Map<String, Object> values = new LinkedHashMap<>();
        json.properties().forEach(field -> {
            if (!field.getValue().isNull()) {
                values.put(column(field.getKey()), value(field.getKey(), field.getValue()));
            }
        });
        return values;
    }

    private static String column(String field) {
        return field.equals("date") ? "interview_on" : snakeCase(field);
    }

    private static Object value(String field, JsonNode value) {
        if (value.isTextual()) {
            boolean isTime = field.equals("at") || field.endsWith("At");
            return isTime ? time(value.textValue()) : value.textValue();
        }
        if (value.isBoolean()) {
            return value.booleanValue() ? 1 : 0;
        }
        if (value.isNumber()) {
            return value.numberValue();
        }
        return JSON.contains(field) ? value.toString() : value;
    }

    /// @return milliseconds since 1970, or the text itself if it isn't such a time
    private static Object time(String text) {
        try {
            return Instant.parse(text).toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            return text;
        }
    }

    private static String snakeCase(String name) {
        return name.replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
    }
}
