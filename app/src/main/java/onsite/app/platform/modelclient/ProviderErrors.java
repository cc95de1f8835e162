package onsite.app.platform.modelclient;

import java.time.Duration;
import java.util.regex.Pattern;
import onsite.app.platform.outbound.EnvironmentProxySelector;
import onsite.exercise.text.HumanFormat;

/// Tells the candidate why a request failed: in our words, and then in the provider's, without the key.
record ProviderErrors(LlmEndpoint server) {
    private static final int REASON_MAX = 400;

    String explain(ProviderResponse response) {
        String wait = response.retryAfter()
                .filter(Duration::isPositive)
                .map(it -> " Try again in " + HumanFormat.count(Math.ceilDiv(it.toMillis(), 60_000), "minute") + ".")
                .orElse("");
        String reason = quotable(response.reason());
        return summary(response) + wait + (reason.isEmpty() ? "" : " It says: “" + reason + "”");
    }

    private String summary(ProviderResponse response) {
        if (response.exceedsContext()) {
            return contextTooSmall();
        }
        if (response.isOutOfCredit()) {
            return "Your account at " + server.host() + " is out of credit.";
        }
        if (response.objectsTo("api[ _]key")) {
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
            case 407 -> unreachable();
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

    String unreachable() {
        return EnvironmentProxySelector.explainFailure(server.address())
                .orElse("Onsite got no reply from " + server.host() + ".");
    }

    String contextTooSmall() {
        return "This request doesn't fit into the context of " + server.model()
                + ", so raise that to 16,384 tokens or more on your server (in Ollama, set OLLAMA_CONTEXT_LENGTH).";
    }
}
