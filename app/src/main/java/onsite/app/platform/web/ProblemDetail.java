package onsite.app.platform.web;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;

/// An HTTP error response (RFC 9457).
///
/// @param title the same for every occurrence, such as `Unknown problem`
/// @param detail one sentence with the offending value and the fix
public record ProblemDetail(int status, String title, String detail) {
    public static final String CONTENT_TYPE = "application/problem+json";

    public static ProblemDetail of(RefusalException refusal) {
        return new ProblemDetail(status(refusal.reason()), refusal.title(), refusal.detail());
    }

    private static int status(RefusalReason reason) {
        return switch (reason) {
            case MALFORMED -> 400;
            case NOT_SIGNED_IN -> 401;
            case FORBIDDEN -> 403;
            case NOT_FOUND -> 404;
            case CONFLICT -> 409;
            case GONE -> 410;
            case UNKNOWN_LENGTH -> 411;
            case TOO_LARGE -> 413;
            case WRONG_HOST -> 421;
            case INVALID -> 422;
            case TOO_MANY -> 429;
            case BROKEN -> 500;
            case OTHER_SERVER_FAILED -> 502;
            case UNAVAILABLE -> 503;
            case CANNOT_STORE -> 507;
        };
    }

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
