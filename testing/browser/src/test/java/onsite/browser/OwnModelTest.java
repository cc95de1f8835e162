package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The candidate's own language model, from Setup to its first question.
@ExtendWith(Stage.class)
final class OwnModelTest {
    /// @param text JSON, in which `'` stands for `"`
    private static HttpServer replyingWith(CompletableFuture<String> text) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/chat/completions", exchange -> {
            try (exchange) {
                byte[] body = ("{\"choices\": [{\"message\": {\"content\": \""
                                + text.join().replace("'", "\\\"") + "\"}}]}")
                        .getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        return server;
    }

    @Test
    void aQuestionArrivesWhileTheCandidateGoesOnTyping(Stage stage, @TempDir Path home) throws IOException {
        var reply = new CompletableFuture<String>();
        HttpServer model = replyingWith(reply);
        try (Onsite onsite = Onsite.start(home);
                Visit visit = stage.visit(onsite)) {
            Page page = visit.open("/setup#language-model").page();
            page.locator("#address")
                    .fill("http://127.0.0.1:" + model.getAddress().getPort());
            page.locator("#model").fill("tiny");
            page.locator("#model").press("Enter");
            assertThat(visit.button("Turn it off")).isVisible();
            visit.seeNoBarrier("Setup with a language model");

            visit.open("/design/url-shortener");
            page.locator("main form button.primary").first().click();
            assertThat(page.locator("#say")).isVisible();
            page.waitForLoadState();
            page.locator("#say").fill("We could go with Postgres.");
            page.locator("#say").press("Enter");
            assertThat(page.getByText("tiny is thinking")).isVisible();
            page.locator("#say").fill("And then");
            reply.complete(
                    "{'probe': {'topic': 'data', 'quote': 'go with Postgres', 'ask': 'What if that table gets too large?'}}");

            assertThat(page.locator(".by-model")).containsText("What if that table gets too large?");
            assertThat(page.locator("#say")).isFocused();
            assertThat(page.locator("#say")).hasValue("And then");
            visit.seeNoBarrier("a question of the language model");
        } finally {
            reply.complete("");
            model.stop(0);
        }
    }
}
