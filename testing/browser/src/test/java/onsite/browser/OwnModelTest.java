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
    void aQuestionArrivesWhileTheCandidateGoesOnTyping(Stage stage, @TempDir Path home) throws IOException {
        try (var model = new ScriptedModel();
                Onsite onsite = Onsite.start(home);
                Visit visit = stage.visit(onsite)) {
            Page page = visit.page();
            model.connect(visit, "tiny");
            visit.seeNoBarrier("Setup with a language model");

            var reply = model.on("go with Postgres", "What if that table");
            visit.open("/design/url-shortener");
            page.locator("main form button.primary").first().click();
            assertThat(page.locator("#say")).isVisible();
            page.waitForLoadState();
            page.locator("#say").fill("We could go with Postgres.");
            page.locator("#say").press("Enter");
            assertThat(page.locator("#arriving")).containsText("What if that table");
            page.locator("#say").fill("And then");
            reply.finish(" gets too large?");

            assertThat(page.locator(".by-model.latest")).containsText("What if that table gets too large?");
            assertThat(page.locator("#say")).isFocused();
            assertThat(page.locator("#say")).hasValue("And then");
            visit.seeNoBarrier("a question of the language model");
        }
    }
}
