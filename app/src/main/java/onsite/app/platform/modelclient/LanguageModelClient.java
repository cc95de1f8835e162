package onsite.app.platform.modelclient;

import dev.langchain4j.agent.tool.ToolSpecification;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ChatMessage;
import dev.langchain4j.data.message.SystemMessage;
import dev.langchain4j.data.message.UserMessage;
import dev.langchain4j.model.chat.response.ChatResponse;
import dev.langchain4j.model.openai.OpenAiChatResponseMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import onsite.rubrics.ChatModel;

/// A client for the model in Setup, whoever serves it. Thread-safe.
public final class LanguageModelClient {

    /// The time limit in Setup is for one short remark, and a debrief is much longer.
    private static final int BACKGROUND_PATIENCE_FACTOR = 8;

    private final LlmEndpoint server;
    private final ModelLimits limits;
    private final RemoteHostLookup lookup;
    private final Meter meter;
    private final Consumer<ModelProfile> save;
    private volatile ModelProfile profile;

    /// @param role `system`, `user` or `assistant`
    public record Message(String role, String content) {

        private ChatMessage toChatMessage() {
            return switch (role) {
                case "system" -> SystemMessage.from(content);
                case "assistant" -> AiMessage.from(content);
                default -> UserMessage.from(content);
            };
        }
    }

    /// The message is for the candidate, and never contains the key.
    public static final class Unavailable extends Exception {
        private static final long serialVersionUID = 1;

        Unavailable(String sentence) {
            super(sentence);
        }

        public String sentence() {
            return String.valueOf(getMessage());
        }
    }

    /// A client that counts and stores nothing.
    ///
    /// @param lookup confirms before each request that it goes where `server` says
    LanguageModelClient(LlmEndpoint server, ModelLimits limits, RemoteHostLookup lookup) {
        this(server, limits, lookup, Meter.NONE, ModelProfile.of(ServerKind.at(server.address())), _ -> {});
    }

    private LanguageModelClient(
            LlmEndpoint server,
            ModelLimits limits,
            RemoteHostLookup lookup,
            Meter meter,
            ModelProfile profile,
            Consumer<ModelProfile> save) {
        this.server = server;
        this.limits = limits;
        this.lookup = lookup;
        this.meter = meter;
        this.profile = profile;
        this.save = save;
    }

    /// @param onLearning gets the profile whenever it changes
    LanguageModelClient with(Meter other, ModelProfile known, Consumer<ModelProfile> onLearning) {
        return new LanguageModelClient(server, limits, lookup, other, known, onLearning);
    }

    public LlmEndpoint server() {
        return server;
    }

    ModelLimits limits() {
        return limits;
    }

    ModelProfile profile() {
        return profile;
    }

    /// Blocks until the model replies, so don't call it while a page loads.
    ///
    /// @return the whole reply, without the model's thoughts
    public String reply(List<Message> messages, ReplyFormat format) throws Unavailable {
        List<ChatMessage> sent = messages.stream().map(Message::toChatMessage).toList();
        return ask(new ModelRequest(sent, List.of(), format, limits, true), _ -> {})
                .text();
    }

    /// For a long reply that nobody watches arrive. It gets more time and more retries, and may think freely.
    public ChatModel<Unavailable> inBackground(ReplyFormat format) {
        return conversation -> ask(patient(conversation, format), _ -> {}).text();
    }

    /// Asks for plain text, and reports it while it arrives. Blocks until the reply is complete, with the time
    /// limit and the retries of [#inBackground].
    ///
    /// @param soFar gets the whole reply up to its last finished word, on this thread, and finally the result.
    ///     The text can start over, such as when a closing tag shows that it was the model's thoughts
    /// @return the whole reply, without the model's thoughts
    public String stream(String request, Consumer<String> soFar) throws Unavailable {
        return ask(patient(List.of(request), ReplyFormat.TEXT), soFar).text();
    }

    /// One request of the interviewer's turn. Blocks until the reply is complete.
    ///
    /// @param soFar as in [#stream]
    /// @return words, calls of tools, or both; after a tool's result, perhaps neither. Send it back as it is,
    ///     because it has the signatures of the model's thoughts
    public AiMessage turn(List<ChatMessage> messages, List<ToolSpecification> tools, Consumer<String> soFar)
            throws Unavailable {
        return ask(new ModelRequest(messages, tools, ReplyFormat.TEXT, limits, true), soFar);
    }

    private ModelRequest patient(List<String> conversation, ReplyFormat format) {
        List<ChatMessage> messages = IntStream.range(0, conversation.size())
                .mapToObj(i -> new Message(i % 2 == 0 ? "user" : "assistant", conversation.get(i)).toChatMessage())
                .toList();
        Duration patience = limits.patience().multipliedBy(BACKGROUND_PATIENCE_FACTOR);
        return new ModelRequest(messages, List.of(), format, limits.withPatience(patience), false);
    }

    private AiMessage ask(ModelRequest request, Consumer<String> soFar) throws Unavailable {
        meter.admit();
        try {
            AiMessage reply = complete(request, soFar);
            soFar.accept(Objects.requireNonNullElse(reply.text(), ""));
            return reply;
        } catch (Unavailable e) {
            throw meter.report(e);
        }
    }

    /// Works around a refusal or waits for a busy provider, and remembers what worked.
    private AiMessage complete(ModelRequest request, Consumer<String> soFar) throws Unavailable {
        lookup.confirm(server, profile.kind() == ServerKind.OLLAMA);
        long deadline = System.nanoTime() + request.limits().patience().toNanos();
        ModelProfile tried = profile;
        int retries = 0;
        while (true) {
            var attempt = new ChatAttempt(server, tried, request, soFar);
            try {
                ChatResponse response = attempt.send(deadline);
                meter.count(TokenUsage.reportedIn(response));
                learn(recognize(
                        attempt.hadUnmarkedThoughts() ? tried.with(Workaround.LATE_PREVIEW, true) : tried, response));
                // Ollama has answered with its default context, which may have cut the request.
                boolean isNewOllama = profile.kind() == ServerKind.OLLAMA && tried.kind() != ServerKind.OLLAMA;
                return isNewOllama ? complete(request, soFar) : attempt.check(response);
            } catch (ChatTransport.Refused e) {
                if (!request.tools().isEmpty() && e.response.refusesTools()) {
                    learn(profile.withoutTools());
                    throw new Unavailable(new ProviderErrors(server).noTools(e.response));
                }
                Optional<Workaround> next = Workaround.after(e.response, request, tried);
                if (next.isPresent()) {
                    tried = tried.with(next.get(), true);
                } else {
                    awaitRetry(e.response, request, retries++, deadline);
                }
            }
        }
    }

    private void awaitRetry(ProviderResponse refusal, ModelRequest request, int retries, long deadline)
            throws Unavailable {
        var errors = new ProviderErrors(server);
        if (refusal.exceedsContext()) {
            throw new Unavailable(errors.contextTooSmall(profile, request) + errors.quote(refusal));
        }
        Duration pause = refusal.pauseBeforeRetry(retries, request.isUrgent())
                .filter(wait -> wait.compareTo(Duration.ofNanos(deadline - System.nanoTime())) < 0)
                .orElseThrow(() -> new Unavailable(errors.explain(refusal)));
        try {
            Thread.sleep(pause);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Unavailable("Onsite is stopping.");
        }
    }

    /// Ollama and llama.cpp sign their replies. A proxy may only pass on OpenAI's protocol, so Ollama has to answer on
    /// its own API, too.
    private ModelProfile recognize(ModelProfile tried, ChatResponse response) {
        String fingerprint = response.metadata() instanceof OpenAiChatResponseMetadata metadata
                ? String.valueOf(metadata.systemFingerprint())
                : "";
        if (fingerprint.equals("fp_ollama")) {
            return RemoteHostLookup.ollamaContext(server)
                    .map(context -> new ModelProfile(ServerKind.OLLAMA, Set.of(), context, tried.lacksTools()))
                    .orElse(tried);
        }
        return fingerprint.matches("b\\d+-\\w+") ? tried.with(ServerKind.LLAMA_CPP) : tried;
    }

    private void learn(ModelProfile worked) {
        ModelProfile lasting = worked.with(Workaround.NO_TOKEN_LIMIT, false);
        if (!lasting.equals(profile)) {
            profile = lasting;
            save.accept(lasting);
        }
    }
}
