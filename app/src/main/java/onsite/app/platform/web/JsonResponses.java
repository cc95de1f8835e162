package onsite.app.platform.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.http.Context;

/// Writes JSON responses.
public final class JsonResponses {
    private JsonResponses() {}

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static void send(Context context, JsonNode json) {
        context.contentType("application/json").result(json.toString());
    }
}
