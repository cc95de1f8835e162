package onsite.app.platform.modelclient;

import dev.langchain4j.agent.tool.ToolSpecification;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ChatMessage;
import dev.failsafe.FailsafeException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import onsite.app.platform.text.Json;
import onsite.rubrics.ChatModel;

/// A client for OpenAI-compatible chat completions, and for Ollama's own API. Thread-safe.
public final class LanguageModelClient {

    /// The time limit in Setup is for one short remark, and a debrief is much longer.
    private static final int BACKGROUND_PATIENCE_FACTOR = 8;

    /// Enough to see that a reply begins. A small model may go on for minutes.
    private static final int TEST_TOKENS = 200;

    private final LlmEndpoint server;
    private final ModelLimits limits;
    private final DialectMemory dialect;
    private final Meter meter;
    private final Optional<RemoteHostLookup> lookup;

    /// @param role `system`, `user` or `assistant`
    public record Message(String role, String content) {}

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

    LanguageModelClient(LlmEndpoint server, ModelLimits limits, DialectMemory dialect, Meter meter) {
        this(server, limits, dialect, meter, Optional.empty());
    }

    /// @param lookup confirms before each request that it goes where `server` says
    LanguageModelClient(
            LlmEndpoint server,
            ModelLimits limits,
            DialectMemory dialect,
            Meter meter,
            Optional<RemoteHostLookup> lookup) {
        this.server = server;
        this.limits = limits;
        this.dialect = dialect;
        this.meter = meter;
        this.lookup = lookup;
    }

    public LlmEndpoint server() {
        return server;
    }

    ModelLimits limits() {
        return limits;
    }

    LanguageModelClient with(DialectMemory known, Meter other) {
        return new LanguageModelClient(server, limits, known, other, lookup);
    }

    /// For a long reply that nobody watches arrive. It gets more time and more retries.
    public ChatModel<Unavailable> inBackground(ReplyFormat format) {
        return conversation ->
                reply(new ChatRequest(server, patientLimits(), inTurns(conversation), format), Retries.BACKGROUND);
    }

    /// Asks for plain text, and reports it while it arrives. Blocks until the reply is complete, with the time
    /// limit and the retries of [#inBackground].
    ///
    /// @param soFar gets the whole reply up to its last finished word, on this thread, and finally the result.
    ///     The text can start over, such as when a closing tag shows that it was the model's thoughts
    /// @return the whole reply, without the model's thoughts
    public String stream(String request, Consumer<String> soFar) throws Unavailable {
        Consumer<String> redacted = text -> soFar.accept(server.redact(text));
        var streamed = new ChatRequest(
                server, patientLimits(), inTurns(List.of(request)), ReplyFormat.TEXT, Optional.of(redacted));
        String reply = reply(streamed, Retries.BACKGROUND);
        soFar.accept(reply);
        return reply;
    }

    /// One request of the interviewer's turn. Blocks until the reply is complete.
    ///
    /// @param soFar gets the reply's text as far as it has come, without the model's thoughts
    /// @return words, calls of tools, or both
    public AiMessage turn(List<ChatMessage> messages, List<ToolSpecification> tools, Consumer<String> soFar)
            throws Unavailable {
        meter.admit();
        var done = new java.util.concurrent.CompletableFuture<dev.langchain4j.model.chat.response.ChatResponse>();
        var text = new StringBuilder();
        dev.langchain4j.model.openai.OpenAiStreamingChatModel.builder().baseUrl(server.address().toString()).modelName(server.model()).timeout(limits.patience()).build()
            .chat(dev.langchain4j.model.chat.request.ChatRequest.builder().messages(messages).toolSpecifications(tools).build(),
                new dev.langchain4j.model.chat.response.StreamingChatResponseHandler() {
                    public void onPartialResponse(String piece) { soFar.accept(text.append(piece).toString()); }
                    public void onCompleteResponse(dev.langchain4j.model.chat.response.ChatResponse r) { done.complete(r); }
                    public void onError(Throwable e) { done.completeExceptionally(e); }
                });
        try {
            return done.join().aiMessage();
        } catch (RuntimeException e) {
            throw new Unavailable(server.model() + " didn't reply.");
        }
    }

    private ModelLimits patientLimits() {
        return limits.withPatience(limits.patience().multipliedBy(BACKGROUND_PATIENCE_FACTOR));
    }

    private static List<Message> inTurns(List<String> conversation) {
        return IntStream.range(0, conversation.size())
                .mapToObj(i -> new Message(i % 2 == 0 ? "user" : "assistant", conversation.get(i)))
                .toList();
    }

    /// Blocks until the model replies, so don't call it while a page loads.
    ///
    /// @return the whole reply, without the model's thoughts
    public String reply(List<Message> messages, ReplyFormat format) throws Unavailable {
        return reply(new ChatRequest(server, limits, messages, format), Retries.INTERACTIVE);
    }

    /// Sends a turn's request, and accepts any reply. It waits longer, because a local server first loads the
    /// model.
    void test(String turn) throws Unavailable {
        ModelLimits brief = limits.withTokens(Math.min(TEST_TOKENS, limits.tokensMax()))
                .withPatience(limits.patience().multipliedBy(2));
        complete(
                new ChatRequest(server, brief, List.of(new Message("user", turn)), ReplyFormat.TURN),
                Retries.INTERACTIVE);
    }

    private String reply(ChatRequest request, Retries policy) throws Unavailable {
        meter.admit();
        try {
            ChatCompletion completion = complete(request, policy);
            meter.count(completion.usage());
            return server.redact(text(completion, request));
        } catch (Unavailable e) {
            throw meter.report(e);
        }
    }

    private String text(ChatCompletion completion, ChatRequest request) throws Unavailable {
        if (completion.missedPartOf(request.messages())) {
            throw new Unavailable(errors().contextTooSmall(completion.server()));
        }
        if (completion.filtered()) {
            throw new Unavailable("The content filter of " + server.host() + " stopped the reply.");
        }
        if (completion.cutOff()) {
            throw new Unavailable(server.model()
                    + " ran out of tokens before it finished, so choose another model, or raise “tokens” in"
                    + " language-model.properties.");
        }
        if (completion.text().isEmpty()) {
            throw new Unavailable(server.model() + " sent an empty reply.");
        }
        return completion.text();
    }

    /// Leaves out what the server refuses, and remembers what worked.
    private ChatCompletion complete(ChatRequest request, Retries policy) throws Unavailable {
        if (lookup.isPresent()) {
            lookup.get().confirm(server, dialect.get().server() == Dialect.Server.OLLAMA);
        }
        long deadline = System.nanoTime() + request.limits().patience().toNanos();
        Dialect tried = dialect.get();
        boolean wasTooLong = false;
        while (true) {
            ProviderResponse response = postWithRetries(request, tried, policy, deadline);
            if (response.status() != 200) {
                Dialect.Server kind = tried.server();
                wasTooLong |= response.exceedsContext();
                tried = tried.after(response, request)
                        .orElseThrow(() -> new Unavailable(errors().explain(response, kind)));
                continue;
            }
            ChatCompletion completion = ChatCompletion.parse(response.body())
                    .orElseThrow(() -> new Unavailable(server.address() + " doesn't speak the OpenAI protocol."));
            boolean isNew = tried.server() == Dialect.Server.UNKNOWN;
            tried = isNew ? tried.with(completion.server()) : tried;
            // Only this request had no room for the limit, so the next one gets it again.
            dialect.learn(wasTooLong ? dialect.get().with(tried.server()) : tried);
            // Ollama has answered with its default context, which may have cut the request.
            if (!(isNew && tried.server() == Dialect.Server.OLLAMA)) {
                return completion;
            }
        }
    }

    private ProviderResponse postWithRetries(ChatRequest request, Dialect tried, Retries policy, long deadline)
            throws Unavailable {
        try {
            return policy.within(() -> Duration.ofNanos(deadline - System.nanoTime()))
                    .get(() -> post(request, tried, deadline));
        } catch (FailsafeException e) {
            throw e.getCause() instanceof Unavailable cause ? cause : new Unavailable("Onsite is stopping.");
        }
    }

    private ProviderResponse post(ChatRequest request, Dialect tried, long deadline) throws Unavailable {
        Optional<ChatStream> stream = request.soFar().map(ChatStream::new);
        try {
            ProviderResponse response = ProviderHttp.send(
                    request.address(tried),
                    ProviderHttp.headers(server, "application/json"),
                    Json.MAPPER.writeValueAsBytes(request.body(tried)),
                    deadline,
                    line -> stream.isPresent() && stream.get().accept(line));
            return stream.filter(ChatStream::hasBegun).isPresent() ? assemble(stream.get(), tried) : response;
        } catch (SocketTimeoutException e) {
            throw new Unavailable(server.model() + " took too long to reply.");
        } catch (IOException e) {
            throw new Unavailable(
                    stream.filter(ChatStream::hasBegun).isPresent() ? errors().brokeOff() : errors().unreachable(e));
        }
    }

    private ProviderResponse assemble(ChatStream stream, Dialect tried) throws Unavailable {
        Optional<ProviderResponse> error = stream.lateError();
        if (error.isPresent()) {
            throw new Unavailable(errors().explain(error.get(), tried.server()));
        }
        return stream.response().orElseThrow(() -> new Unavailable(errors().brokeOff()));
    }

    private ProviderErrors errors() {
        return new ProviderErrors(server);
    }
}
