package onsite.app.platform.modelclient;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Pattern;
import onsite.app.platform.web.OutboundHttp;
import onsite.exercise.text.HumanFormat;

/// Tells the candidate why a request failed: in our words, and then in the provider's, without the key.
record ProviderErrors(LlmEndpoint server) {
    private static final String QUOTE = " It says: “";
    private static final int REASON_MAX = 400;

    String explain(ProviderResponse response) {
        String wait = response.retryAfter()
                .filter(Duration::isPositive)
                .map(it -> " Try again in " + HumanFormat.count(Math.ceilDiv(it.toMillis(), 60_000), "minute") + ".")
                .orElse("");
        return summary(response) + wait + quote(response);
    }

    /// The provider's words, to follow a sentence; may be empty.
    String quote(ProviderResponse response) {
        String reason = quotable(response.reason());
        return reason.isEmpty() ? "" : QUOTE + reason + "”";
    }

    /// An explanation without the provider's own words.
    static String withoutQuote(String explanation) {
        return explanation.split(QUOTE, 2)[0];
    }

    private String summary(ProviderResponse response) {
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
            case 200 -> server.address() + " doesn't speak the OpenAI protocol.";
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

    String noTools(ProviderResponse response) {
        return server.model() + " can't call tools on this server, so it can't interview." + quote(response);
    }

    String contextTooSmall(ModelProfile profile, ModelRequest request) {
        int context = request.contextTokens(profile);
        String tokens = String.format(Locale.ROOT, "%,d tokens", context);
        String advice = switch (profile.kind()) {
            case OLLAMA ->
                context == profile.contextMax()
                        ? "choose a model that takes more than " + tokens
                                + ": “context” in language-model.properties can't go beyond that"
                        : "raise “context” in language-model.properties above " + tokens;
            case OPENAI -> "raise that to " + tokens + " or more on your server";
            case LLAMA_CPP -> "raise that to " + tokens + " or more on your server, with --ctx-size";
            case ANTHROPIC, GEMINI -> "choose a model with a larger one";
        };
        return "This request doesn't fit into the context of " + server.model() + ", so " + advice + ".";
    }
}
