package onsite.app.platform.modelclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.failsafe.spi.Scheduler;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
        return new LanguageModelClient(
                new LlmEndpoint(URI.create(server.address()), name, KEY),
                new ModelLimits(HOUR, 50, 16_384),
                DialectMemory.unsaved(),
                Meter.NONE);
    }

    private void ask() throws Exception {
        model("tiny").reply(List.of(new Message("user", "Hello")), ReplyFormat.TEXT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            400 | [{"error":{"code":400,"message":"API key not valid."}}] | 1 | rejected your key. It says: “API key not valid.”
            400 | {"error":{"message":"Your credit balance is too low."}} | 1 | out of credit. It says: “Your credit
            400 | {"error":"n_keep: 5000 >= n_ctx: 4096"}                 | 2 | 16,384 tokens
            402 | {"error":{"code":402,"message":"Add credits."}}         | 1 | out of credit. It says: “Add credits.”
            403 | {"error":{"message":"Flagged by moderation."}}          | 1 | refused this request. It says: “Flagged
            422 | {"detail":"Unknown field."}                             | 1 | status 422. It says: “Unknown field.”
            429 | {"error":{"code":"insufficient_quota"}}                 | 1 | out of credit
            429 | {"error":{"message":"Failed","metadata":{"raw":"Full"}}} | 3 | your quota. It says: “Failed: Full”
            503 | Loading model                                           | 3 | try again later. It says: “Loading model”
            529 | {"type":"error","error":{"message":"Overloaded"}}       | 3 | try again later. It says: “Overloaded”
            200 | {"error":{"code":502}}                                  | 3 | failed with status 502, so try again
            200 | {"choices":[{"finish_reason":"error","message":{"content":"Hi"}}]} | 3 | try again later
            200 | {"choices":[{"finish_reason":"content_filter","message":{}}]}      | 1 | content filter
            """)
    void anErrorGivesItsReasonAndIsRetriedOnlyIfItMayPass(int status, String body, int requests, String reason) {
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
            retry-after    | Thu, 10 Dec 2026 08:00:30 GMT | {} | PT30S
            retry-after    | soon | [{"error":{"details":[{},{"retryDelay":"41s"}]}}] | PT41S
            """)
    void itWaitsAsLongAsTheProviderAsksButNotPastTheDeadline(String header, String value, String body, Duration wait) {
        var response = new ProviderResponse(429, Map.of(header, value, "date", "Thu, 10 Dec 2026 08:00:00 GMT"), body);

        assertThat(waits(response, HOUR))
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each).isBetween(wait, wait.plusMillis(200)));
        assertThat(waits(response, wait)).isEmpty();
    }

    /// The pauses between the attempts of a background request that always gets this response.
    private static List<Duration> waits(ProviderResponse response, Duration left) {
        List<Duration> waits = new ArrayList<>();
        Retries.BACKGROUND
                .within(() -> left)
                .with((task, delay, unit) -> {
                    waits.add(Duration.of(delay, unit.toChronoUnit()));
                    return Scheduler.DEFAULT.schedule(task, 0, unit);
                })
                .getAsync(() -> response)
                .join();
        return waits.stream().filter(Duration::isPositive).toList();
    }

    @Test
    void withoutAHintABackgroundRequestBacksOffForMoreThanAMinute() {
        List<Duration> waits = waits(new ProviderResponse(429, Map.of(), ""), HOUR);

        assertThat(waits).hasSize(6).isSorted();
        assertThat(waits.stream().mapToLong(Duration::toMillis).sum()).isBetween(61_000L, 80_000L);
    }
}
