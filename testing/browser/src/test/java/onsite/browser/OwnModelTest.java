package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import onsite.rubrics.InterviewerExam;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The candidate's own language model, from Setup to its first question.
@ExtendWith(Stage.class)
final class OwnModelTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// Passes the exam for talking, fails the others, and makes the design interview wait.
    private static String reply(String request, CompletableFuture<String> text) {
        return request.contains("go with Postgres")
                ? text.join().replace('\'', '"')
                : InterviewerExam.TALKING.sampleReply(request).orElse("Sure!");
    }

    /// @param text JSON, in which `'` stands for `"`
    private static HttpServer replyingWith(CompletableFuture<String> text) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/chat/completions", exchange -> {
            try (exchange) {
                String request = JSON.readTree(exchange.getRequestBody())
                        .at("/messages/0/content")
                        .asText();
                ObjectNode response = JSON.createObjectNode();
                response.putArray("choices").addObject().putObject("message").put("content", reply(request, text));
                byte[] body = JSON.writeValueAsBytes(response);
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
            page.locator("#provider").selectOption("other");
            page.locator("#address")
                    .fill("http://127.0.0.1:" + model.getAddress().getPort());
            visit.button("List its models").click();
            page.locator("#model").fill("tiny");
            page.locator("#model").press("Enter");
            assertThat(page.locator("#tested")).containsText("It works");
            visit.button("Start the exam").click();
            assertThat(page.locator("#model-exam dd b")).hasText(new String[] {"Passed.", "Failed.", "Failed."});
            visit.seeNoBarrier("Setup with a language model");

            visit.open("/design/url-shortener");
            page.locator("main form button.primary").first().click();
            assertThat(page.locator("#say")).isVisible();
            page.waitForLoadState();
            page.locator("#say").fill("We could go with Postgres.");
            page.locator("#say").press("Enter");
            assertThat(page.getByText("tiny is thinking")).isVisible();
            page.locator("#say").fill("And then");
            reply.complete("{'say': 'What if that table gets too large?', 'help': 0, 'topic': 'data'}");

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
