package onsite.app.platform.web;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/// An HTTP error response (RFC 9457).
///
/// @param title the same for every occurrence, such as `Unknown problem`
/// @param detail one sentence with the offending value and the fix
public record ProblemDetail(int status, String title, String detail) {
    public static final String CONTENT_TYPE = "application/problem+json";

    /// @param instance the request path
    public ObjectNode json(String instance) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("type", "about:blank")
                .put("title", title)
                .put("status", status)
                .put("detail", detail)
                .put("instance", instance);
    }
}
