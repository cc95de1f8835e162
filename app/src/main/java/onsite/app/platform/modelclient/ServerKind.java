package onsite.app.platform.modelclient;

import java.net.URI;
import onsite.app.platform.web.OutboundHttp;

/// Decides which of LangChain4j's clients talks to a server, and how.
enum ServerKind {
    /// Any server that speaks OpenAI's protocol.
    OPENAI,
    /// Speaks OpenAI's protocol, but only its chat template can turn off thinking.
    LLAMA_CPP,
    /// Only its own API can set the context.
    OLLAMA,
    ANTHROPIC,
    GEMINI;

    /// The other kinds only show in a reply.
    static ServerKind at(URI address) {
        return switch (OutboundHttp.host(address)) {
            case "api.anthropic.com" -> ANTHROPIC;
            case "generativelanguage.googleapis.com" -> GEMINI;
            default -> OPENAI;
        };
    }
}
