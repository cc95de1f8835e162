package onsite.app.platform.modelclient;

import java.util.Optional;

/// What one model's server accepts. Servers disagree on much, so Onsite starts with what it would like to send, and
/// learns from their replies and refusals. The components are stored.
///
/// @param tokenLimit the name of the field; empty if the server refuses Onsite's limit
/// @param effort the `reasoning_effort` for turns; empty to leave it out
/// @param schema whether the server takes a JSON Schema
/// @param json whether it takes a request for any JSON object
record Dialect(Server server, String tokenLimit, String effort, boolean schema, boolean json) {

    static final Dialect FIRST = new Dialect(Server.UNKNOWN, "max_tokens", "none", true, true);

    enum Server {
        UNKNOWN,
        /// Only its own API can set the context.
        OLLAMA,
        /// Only its chat template can turn off thinking.
        LLAMA_CPP,
        /// Behind a proxy that only passes on the OpenAI protocol.
        PLAIN
    }

    Dialect with(Server other) {
        return new Dialect(other, tokenLimit, effort, schema, json);
    }

    /// The dialect to try next; empty if the refusal isn't about what Onsite could leave out.
    Optional<Dialect> after(ProviderResponse refusal, ReplyFormat format) {
        return Optional.of(next(refusal, format)).filter(next -> !next.equals(this));
    }

    private Dialect next(ProviderResponse refusal, ReplyFormat format) {
        boolean isTurn = format == ReplyFormat.TURN;
        if (server == Server.OLLAMA && refusal.lacksRoute()) {
            return with(Server.PLAIN);
        }
        if (!refusal.isBadRequest() || refusal.isOutOfCredit() || refusal.rejectsKey() || refusal.needsResponsesApi()) {
            return this;
        }
        if (tokenLimit.equals("max_tokens") && refusal.mentions("max_completion_tokens")) {
            return new Dialect(server, "max_completion_tokens", effort, schema, json);
        }
        if (isTurn && !effort.isEmpty() && refusal.mentions("reasoning|think")) {
            return new Dialect(server, tokenLimit, effort.equals("none") ? "low" : "", schema, json);
        }
        if (takes(format) && refusal.mentions("response_format|schema|json_object")) {
            return withoutFormat(format);
        }
        if (refusal.mentions("tokens") || refusal.exceedsContext()) {
            return new Dialect(server, "", effort, schema, json);
        }
        // Many servers don't name the field that they refuse.
        if (isTurn && !effort.isEmpty()) {
            return new Dialect(server == Server.LLAMA_CPP ? Server.PLAIN : server, tokenLimit, "", schema, json);
        }
        return withoutFormat(format);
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
                server, tokenLimit, effort, schema && format != ReplyFormat.TURN, json && format != ReplyFormat.JSON);
    }
}
