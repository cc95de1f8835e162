package onsite.app.platform.modelclient;

import static onsite.app.platform.modelclient.OpenAiMock.bad;
import static onsite.app.platform.modelclient.OpenAiMock.missing;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import onsite.app.platform.modelclient.HostedProviderMock.Answer;
import org.jspecify.annotations.Nullable;

/// The `response_format` checks that several provider mocks share.
final class MockFormatRules {
    private MockFormatRules() {}

    /// OpenAI's error for a request's `response_format`, or null if it is fine.
    static @Nullable Answer openAiRefusal(JsonNode request) {
        if (!request.hasNonNull("response_format")) return null;
        String type = request.at("/response_format/type").asText();
        if (type.equals("json_object") && !request.path("messages").toString().matches("(?is).*json.*"))
            return bad(
                    "messages",
                    null,
                    "'messages' must contain the word 'json' in some form, to use "
                            + "'response_format' of type 'json_object'.");
        if (type.equals("json_object") || type.equals("text")) return null;
        if (!type.equals("json_schema"))
            return bad(
                    "response_format.type",
                    "invalid_value",
                    "Invalid value: '" + type + "'. Supported values are: 'json_object', 'json_schema', and 'text'.");
        JsonNode format = request.at("/response_format/json_schema");
        if (!format.has("name")) return missing("response_format.json_schema.name");
        String name = format.get("name").asText();
        if (!name.matches("[\\w-]{1,64}"))
            return bad(
                    "response_format.json_schema.name",
                    "invalid_value",
                    "Invalid 'response_format.json_schema.name': string does not match pattern.");
        String problem = format.path("strict").asBoolean() ? strictProblem(format.path("schema")) : null;
        return problem == null
                ? null
                : bad("response_format", null, "Invalid schema for response_format '" + name + "': " + problem);
    }

    private static @Nullable String strictProblem(JsonNode root) {
        if (!root.path("type").asText().equals("object")) return "schema must be a JSON Schema of 'type: \"object\"'.";
        for (JsonNode schema : schemas(root)) {
            for (String word : List.of("allOf", "oneOf", "not", "if", "uniqueItems", "dependentRequired"))
                if (schema.has(word)) return "'" + word + "' is not permitted.";
            if (Stream.of("type", "anyOf", "$ref").noneMatch(schema::has)) return "schema must have a 'type' key.";
            if (open(schema)) return "'additionalProperties' is required to be supplied and to be false.";
            for (var field : schema.path("properties").properties())
                if (schema.path("required")
                        .valueStream()
                        .noneMatch(name -> name.asText().equals(field.getKey())))
                    return "'required' must include every key in properties. Missing '" + field.getKey() + "'.";
        }
        return null;
    }

    /// A JSON schema and every schema inside it.
    static List<JsonNode> schemas(JsonNode schema) {
        List<JsonNode> all = new ArrayList<>(List.of(schema));
        if (schema.has("items")) all.addAll(schemas(schema.get("items")));
        for (String group : List.of("properties", "anyOf", "allOf", "$defs", "definitions"))
            schema.path(group).forEach(inner -> all.addAll(schemas(inner)));
        return all;
    }

    /// Whether a schema describes an object and doesn't forbid other properties.
    static boolean open(JsonNode schema) {
        return schema.path("type").toString().contains("\"object\"")
                && !schema.path("additionalProperties").toString().equals("false");
    }
}
