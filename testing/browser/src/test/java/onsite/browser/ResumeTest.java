package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Somebody pastes a résumé, and gets a round on one of its lines.
@ExtendWith(Stage.class)
final class ResumeTest {
    private static final String LINE = "Cut the checkout's p99 latency from 900 ms to 200 ms.";

    private static FilePayload file(String text) {
        return new FilePayload("resume", "application/octet-stream", text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aResumeLeadsToADebrief(Stage stage, @TempDir Path home) {
        try (Onsite onsite = Onsite.start(home);
                Visit visit = stage.visit(onsite).expectRefusals()) {
            Page page = visit.open("/paste").page();
            String question = "Given an array, return its sum.\n".repeat(625);
            page.getByLabel("Your question").fill(question);
            assertThat(page.locator("#question-form")).containsText("Draft saved");
            page.reload();
            assertThat(page.getByLabel("Your question")).hasValue(question);

            page.getByLabel("Or choose a file").setInputFiles(file("%PDF-1.7"));
            assertThat(page.locator("#file-status")).containsText("damaged");
            page.getByLabel("Or choose a file").setInputFiles(file(LINE));
            assertThat(page.getByLabel("Your résumé")).hasValue(LINE);

            page.getByLabel("Your résumé").fill("Robin Example\n• " + LINE + "\n• Moved the ledger to PostgreSQL.");
            visit.button("Continue").click();
            assertThat(page.locator("#lines li")).hasCount(2);
            visit.seeNoBarrier("the lines of a résumé");
            visit.button("Ask about this: " + LINE).click();
            visit.button("Start a mock round on it").click();
            assertThat(page.locator("#talk-log")).containsText(LINE);

            page.locator("#notes").fill("I profiled the checkout, and replaced forty queries with one.");
            page.locator("#send-answer").click();
            visit.button("Ask me a follow-up").click();
            assertThat(page.locator("#talk-log .me + .latest")).containsText("?");
            visit.endRound();
            assertThat(page.locator("main")).containsText("Résumé: " + LINE);
        }
    }
}
