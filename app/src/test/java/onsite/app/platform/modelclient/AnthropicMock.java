package onsite.app.platform.modelclient;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.List;

/// Anthropic's model list. Follows docs.anthropic.com/en/api/models-list: it needs `x-api-key` and `anthropic-version`.
///
/// Guesses: that a bearer token still can't list models (last reported in June 2026).
final class AnthropicMock extends HostedProviderMock {
    private static final List<String> NAMES = List.of("Claude Opus 4.7", "Claude Sonnet 4.6", "Claude Haiku 4.5");

    AnthropicMock() throws IOException {
        super("/v1");
    }

    @Override
    List<String> chatModels() {
        return List.of("claude-opus-4-7", "claude-sonnet-4-6", "claude-haiku-4-5-20251001");
    }

    @Override
    Answer models(HttpExchange exchange) {
        String key = exchange.getRequestHeaders().getFirst("x-api-key");
        if (!KEY.equals(key))
            return listError(
                    401,
                    key != null
                            ? "invalid x-api-key"
                            : bearer(exchange) != null ? "Invalid bearer token" : "x-api-key header is required");
        if (!exchange.getRequestHeaders().containsKey("anthropic-version"))
            return listError(400, "anthropic-version: header is required");
        String limit = query(exchange, "limit", "20");
        if (!limit.matches("[1-9]\\d{0,2}|1000")) return listError(400, "limit: Input should be from 1 to 1000");
        List<String> all = chatModels();
        int after = all.indexOf(query(exchange, "after_id", ""));
        int before = all.indexOf(query(exchange, "before_id", ""));
        int from = before < 0 ? after + 1 : Math.max(0, before - Integer.parseInt(limit));
        int to = before < 0 ? Math.min(all.size(), from + Integer.parseInt(limit)) : before;
        List<?> data = all.subList(from, to).stream()
                .map(id -> object(
                        "type",
                        "model",
                        "id",
                        id,
                        "display_name",
                        NAMES.get(all.indexOf(id)),
                        "created_at",
                        "2025-10-15T00:00:00Z"))
                .toList();
        return new Answer(
                200,
                object(
                        "data",
                        data,
                        "has_more",
                        before < 0 ? to < all.size() : from > 0,
                        "first_id",
                        from < to ? all.get(from) : null,
                        "last_id",
                        from < to ? all.get(to - 1) : null));
    }

    private static Answer listError(int status, String message) {
        String type = status == 401 ? "authentication_error" : "invalid_request_error";
        return new Answer(
                status,
                object("type", "error", "error", object("type", type, "message", message), "request_id", "req_mock"));
    }
}
