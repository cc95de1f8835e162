package onsite.app.platform.modelclient;

import java.io.IOException;
import java.time.Duration;
import java.util.regex.Pattern;
import onsite.app.platform.outbound.OutboundHttp;
import onsite.exercise.text.HumanFormat;

/// Tells the candidate why a request failed: in our words, and then in the provider's, without the key.
record ProviderErrors(LlmEndpoint server) {
    private static final String QUOTE = " It says: “";
    private static final int REASON_MAX = 400;

    String explain(ProviderResponse response, Dialect.Server kind) {
        String wait = response.retryAfter()
                .filter(Duration::isPositive)
                .map(it -> " Try again in " + HumanFormat.count(Math.ceilDiv(it.toMillis(), 60_000), "minute") + ".")
                .orElse("");
        String reason = quotable(response.reason());
        return summary(response, kind) + wait + (reason.isEmpty() ? "" : QUOTE + reason + "”");
    }

    /// An explanation without the provider's own words.
    static String withoutQuote(String explanation) {
        return explanation.split(QUOTE, 2)[0];
    }

    private String summary(ProviderResponse response, Dialect.Server kind) {
        if (response.exceedsContext()) {
            return contextTooSmall(kind);
        }
        if (response.needsResponsesApi()) {
            return server.model()
                    + " only works with OpenAI's Responses API, which Onsite doesn't use, so choose another model.";
        }
        if (response.isOutOfCredit()) {
            return "Your account at " + server.host() + " is out of credit.";
        }
        if (response.rejectsKey()) {
            return badKey();
        }
        int status = response.status();
        return switch (status) {
            case 301, 302, 303, 307, 308 ->
                server.host() + " redirects to another address, which Onsite doesn't follow.";
            case 401 -> badKey();
            case 403 -> response.reason().isBlank() ? badKey() : server.host() + " refused this request.";
            case 404, 405 ->
                response.mentions("\\bmodel(?:\\b|_)|" + Pattern.quote(server.model()))
                        ? server.address() + " has no model called " + server.model() + "."
                        : server.address() + " has no chat API, so check the address, which usually ends in /v1.";
            case 407 -> unreachable(new IOException("the proxy wants a password"));
            case 429 -> server.host() + " is busy, or you've used up your quota.";
            default ->
                status >= 500
                        ? server.host() + " failed with status " + status + ", so try again later."
                        : server.host() + " returned status " + status + ".";
        };
    }

    /// One short line. The key goes first, because a cut could leave half of it.
    private String quotable(String reason) {
        String line = server.redactError(reason).replaceAll("[\\s\\p{C}]+", " ").strip();
        return line.codePointCount(0, line.length()) <= REASON_MAX
                ? line
                : line.substring(0, line.offsetByCodePoints(0, REASON_MAX)) + "…";
    }

    private String badKey() {
        return server.host() + (server.key().isEmpty() ? " needs a key." : " rejected your key.");
    }

    String unreachable(IOException failure) {
        return OutboundHttp.explainFailure(server.address(), failure)
                .orElse("Onsite got no reply from " + server.host() + ".");
    }

    String brokeOff() {
        return "The reply from " + server.host() + " broke off, so try again.";
    }

    String contextTooSmall(Dialect.Server kind) {
        String start = "This request doesn't fit into the context of " + server.model() + ", so ";
        if (kind == Dialect.Server.OLLAMA) {
            return start
                    + "choose a model that takes 16,384 tokens or more. Behind a proxy, Onsite can't set Ollama's context: move the “Context length” slider in its app, or set OLLAMA_CONTEXT_LENGTH.";
        }
        return start + "raise that to 16,384 tokens or more on your server"
                + (kind == Dialect.Server.LLAMA_CPP ? ", with --ctx-size." : ".");
    }
}
