package onsite.app.platform.modelclient;

import java.util.Optional;

/// What one model's server accepts. Servers disagree on much, so Onsite starts with what it would like to send, and
/// learns from their replies and refusals. The components are stored.
///
/// @param tokenLimit the name of the field; empty if the server refuses Onsite's limit
/// @param effort the `reasoning_effort` for turns; empty to leave it out
/// @param schema whether the server takes a JSON Schema
/// @param json whether it takes a request for any JSON object
/// @param refused empty until it has refused a request for a stream
record Dialect(
        Server server, String tokenLimit, String effort, boolean schema, boolean json, Optional<StreamField> refused) {

    static final Dialect FIRST = new Dialect(Server.UNKNOWN, "max_tokens", "none", true, true, Optional.empty());

    enum Server {
        UNKNOWN,
        /// Only its own API can set the context.
        OLLAMA,
        /// Only its chat template can turn off thinking.
        LLAMA_CPP,
        /// Behind a proxy that only passes on the OpenAI protocol.
        PLAIN
    }

    enum StreamField {
        /// Without it, a stream may not report its usage.
        STREAM_OPTIONS,
        /// OpenAI only streams some models to verified organizations.
        STREAM
    }

    boolean takesStream() {
        return !refused.equals(Optional.of(StreamField.STREAM));
    }

    boolean takesStreamOptions() {
        return refused.isEmpty();
    }

    private Dialect without(StreamField field) {
        return new Dialect(server, tokenLimit, effort, schema, json, Optional.of(field));
    }

    Dialect with(Server other) {
        return new Dialect(other, tokenLimit, effort, schema, json, refused);
    }

    /// The dialect to try next; empty if the refusal isn't about what Onsite could leave out.
    Optional<Dialect> after(ProviderResponse refusal, ChatRequest request) {
        return Optional.of(next(refusal, request)).filter(next -> !next.equals(this));
    }

    private Dialect next(ProviderResponse refusal, ChatRequest request) {
        ReplyFormat format = request.format();
        boolean hasStreamOptions = request.streams(this) && takesStreamOptions();
        boolean isTurn = format == ReplyFormat.TURN;
        if (server == Server.OLLAMA && refusal.lacksRoute()) {
            return with(Server.PLAIN);
        }
        if (!refusal.isBadRequest() || refusal.isOutOfCredit() || refusal.rejectsKey() || refusal.needsResponsesApi()) {
            return this;
        }
        if (tokenLimit.equals("max_tokens") && refusal.mentions("max_completion_tokens")) {
            return new Dialect(server, "max_completion_tokens", effort, schema, json, refused);
        }
        if (hasStreamOptions && refusal.mentions("stream_options|include_usage")) {
            return without(StreamField.STREAM_OPTIONS);
        }
        if (request.streams(this) && refusal.mentions("\\bstream(?:ing)?\\b")) {
            return without(StreamField.STREAM);
        }
        if (isTurn && !effort.isEmpty() && refusal.mentions("reasoning|think")) {
            return new Dialect(server, tokenLimit, effort.equals("none") ? "low" : "", schema, json, refused);
        }
        if (takes(format) && refusal.mentions("response_format|schema|json_object")) {
            return withoutFormat(format);
        }
        if (refusal.mentions("tokens") || refusal.exceedsContext()) {
            return new Dialect(server, "", effort, schema, json, refused);
        }
        // Many servers don't name the field that they refuse.
        if (isTurn && !effort.isEmpty()) {
            return new Dialect(
                    server == Server.LLAMA_CPP ? Server.PLAIN : server, tokenLimit, "", schema, json, refused);
        }
        return hasStreamOptions ? without(StreamField.STREAM_OPTIONS) : withoutFormat(format);
    }

    boolean takes(ReplyFormat format) {
        return switch (format) {
            case TEXT -> false;
            case JSON -> json;
            case TURN -> schema;
        };
    }

    private Dialect withoutFormat(ReplyFormat format) {
        return new Dialect(
                server,
                tokenLimit,
                effort,
                schema && format != ReplyFormat.TURN,
                json && format != ReplyFormat.JSON,
                refused);
    }
}
