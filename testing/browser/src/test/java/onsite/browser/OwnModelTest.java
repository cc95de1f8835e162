package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The candidate's own language model, from Setup to its first question.
@ExtendWith(Stage.class)
final class OwnModelTest {

    @Test
    void aReplyStreamsInWhileTheCandidateGoesOnTalking(Stage stage, @TempDir Path home) throws IOException {
        try (var model = new ScriptedModel();
                Onsite onsite = Onsite.start(home);
                Visit visit = stage.visit(onsite)) {
            Page page = visit.page();
            model.connect(visit, "tiny");
            visit.open("/interview/two-sum").button("Start the round").click();
            assertThat(visit.editor()).isVisible();
            assertThat(visit.button("Ask me a question")).hasCount(0);
            var first = model.on("I'd keep a map.", "What goes <b>into</b> ");
            var second = model.on("From value to index.", "");

            page.locator("#own-question").fill("I'd keep a map.");
            page.locator("#own-question").press("Enter");
            assertThat(page.locator("#arriving .prose")).containsText("What goes <b>into</b>");
            page.locator("#own-question").fill("From value to index.");
            page.locator("#own-question").press("Enter");
            assertThat(page.locator("#talk-log .me[id]")).hasCount(2);
            page.locator("#own-question").fill("And then");
            first.finish("that map?");
            assertThat(page.locator("#talk-log .latest .prose")).hasText("What goes <b>into</b> that map?");
            second.finish("When do you add a value?");

            assertThat(page.locator("#talk-log .latest")).containsText("When do you add a value?");
            assertThat(page.locator("#arriving")).hasCount(0);
            assertThat(page.locator("#own-question")).isFocused();
            assertThat(page.locator("#own-question")).hasValue("And then");
            visit.seeNoBarrier("a coding round with a language model");
        }
    }

    @Test
    void aQuestionArrivesWhileTheCandidateGoesOnTyping(Stage stage, @TempDir Path home) throws IOException {
        try (var model = new ScriptedModel();
                Onsite onsite = Onsite.start(home);
                Visit visit = stage.visit(onsite)) {
            Page page = visit.page();
            model.connect(visit, "tiny");
            visit.seeNoBarrier("Setup with a language model");

            var reply = model.on("go with Postgres", "What if that table ");
            visit.open("/design/url-shortener");
            page.locator("main form button.primary").first().click();
            assertThat(page.locator("#own-question")).isVisible();
            page.waitForLoadState();
            page.locator("#own-question").fill("We could go with Postgres.");
            page.locator("#own-question").press("Enter");
            assertThat(page.locator("#arriving")).containsText("What if that table");
            page.locator("#own-question").fill("And then");
            reply.finish("gets too large?");

            assertThat(page.locator(".by-model.latest")).containsText("What if that table gets too large?");
            assertThat(page.locator("#own-question")).isFocused();
            assertThat(page.locator("#own-question")).hasValue("And then");
            visit.seeNoBarrier("a question of the language model");
        }
    }
}
