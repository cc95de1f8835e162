package onsite.app.platform.modelclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.app.platform.modelclient.ChatServer.Response;
import onsite.app.platform.modelclient.LanguageModelClient.Message;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Providers fail in many ways. Onsite retries what may pass, and gives their reason.
@Tag("slow")
class ProviderFailuresTest {
    private static final String KEY = "sk-test/0123456789wxyz";
    private static final Duration HOUR = Duration.ofHours(1);

    private final ChatServer server;

    ProviderFailuresTest() throws IOException {
        server = new ChatServer();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private LanguageModelClient model(String name) {
        return TestClients.of(
                new LlmEndpoint(URI.create(server.address()), name, KEY), new ModelLimits(HOUR, 50, 16_384));
    }

    private void ask() throws Exception {
        model("tiny").reply(List.of(new Message("user", "Hello")), ReplyFormat.TEXT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            400 | [{"error":{"code":400,"message":"API key not valid."}}] | 1 | rejected your key. It says: “API key not valid.”
            400 | {"error":{"message":"Your credit balance is too low."}} | 1 | out of credit. It says: “Your credit
            400 | {"error":"n_keep: 5000 >= n_ctx: 4096"}                 | 1 | 16,384 tokens
            402 | {"error":{"code":402,"message":"Add credits."}}         | 1 | out of credit. It says: “Add credits.”
            403 | {"error":{"message":"Flagged by moderation."}}          | 1 | refused this request. It says: “Flagged
            422 | {"detail":"Unknown field."}                             | 2 | status 422. It says: “Unknown field.”
            429 | {"error":{"code":"insufficient_quota"}}                 | 1 | out of credit
            429 | {"error":{"message":"Failed","metadata":{"raw":"Full"}}} | 3 | your quota. It says: “Failed: Full”
            503 | Loading model                                           | 3 | try again later. It says: “Loading model”
            529 | {"type":"error","error":{"message":"Overloaded"}}       | 3 | try again later. It says: “Overloaded”
            200 | {"error":{"code":502}}                                  | 3 | failed with status 502, so try again
            200 | {"choices":[{"finish_reason":"error","message":{"content":"Hi"}}]} | 3 | try again later
            200 | {"choices":[{"finish_reason":"content_filter","message":{}}]}      | 1 | content filter
            200 | {"choices":[{"finish_reason":"content_filter: PROHIBITED_CONTENT","index":0}]} | 1 | content filter
            200 | {"choices":[{"finish_reason":"SAFETY","message":{"content":""}}]}  | 1 | content filter
            """)
    void anErrorGivesItsReasonAndIsRetriedOnlyIfItMayPass(int status, String body, int requests, String reason) {
        server.neverStream();
        server.behave(_ -> new Response(status, body));

        assertThatThrownBy(this::ask).hasMessageContaining(reason);
        assertThat(server.requests()).hasSize(requests);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                KEY,
                "key=" + KEY + ".",
                "sk-test\\/0123456789wxyz",
                "sk-test%2F0123456789wxyz",
                "sk-****wxyz",
                "...wxyz"
            })
    void aReasonShowsNoPartOfTheKey(String echoed) {
        server.behave(_ -> new Response(401, "{\"error\":\"Wrong:\\n" + echoed + " Sorry.\"}"));

        assertThatThrownBy(this::ask).hasMessageEndingWith("“Wrong: … Sorry.”");
    }

    @Test
    void aLongReasonIsCutAndAWebPageIsLeftOut() {
        server.behave(_ -> new Response(400, "x".repeat(500_000)));
        assertThatThrownBy(this::ask).message().hasSizeLessThan(500);

        server.behave(_ -> new Response(400, "<html>Bad request</html>"));
        assertThatThrownBy(this::ask).hasMessageEndingWith("returned status 400.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            retry-after    | 7                             | {} | PT7S
            retry-after-ms | 1500                          | {} | PT1.5S
            retry-after    | soon | [{"error":{"details":[{},{"retryDelay":"41s"}]}}] | PT41S
            """)
    void itWaitsAsLongAsTheProviderAsks(String header, String value, String body, Duration wait) {
        assertThat(waits(new ProviderResponse(429, Map.of(header, value), body)))
                .isNotEmpty()
                .containsOnly(wait);
    }

    @ParameterizedTest
    @CsvSource({"5, 4", "11, 3600"})
    void nobodyWaitsPastTheDeadlineOrForLong(int retryAfter, int patience) {
        server.behave(_ -> new Response(429, "{}", retryAfter));
        LanguageModelClient model = TestClients.of(
                new LlmEndpoint(URI.create(server.address()), "tiny", KEY),
                ModelLimits.USUAL.withPatience(Duration.ofSeconds(patience)));

        assertThatThrownBy(() -> model.reply(List.of(new Message("user", "Hello")), ReplyFormat.TEXT))
                .hasMessageContaining("Try again in 1 minute.");
        assertThat(server.requests()).hasSize(1);
    }

    /// The pauses between the attempts of a background request that always gets this response.
    private static List<Duration> waits(ProviderResponse response) {
        return IntStream.range(0, 100)
                .mapToObj(retries -> response.pauseBeforeRetry(retries, false))
                .flatMap(Optional::stream)
                .toList();
    }

    @Test
    void withoutAHintABackgroundRequestBacksOffForMoreThanAMinute() {
        List<Duration> waits = waits(new ProviderResponse(429, Map.of(), ""));

        assertThat(waits).hasSize(6).isSorted();
        assertThat(waits.stream().mapToLong(Duration::toMillis).sum()).isBetween(61_000L, 80_000L);
    }
}
