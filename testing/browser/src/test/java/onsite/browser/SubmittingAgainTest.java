package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Candidates go on working while a request is pending.
@ExtendWith(Stage.class)
final class SubmittingAgainTest {
    private static final String BROKEN = "class (:\n";

    @TempDir
    private Path home;

    /// Holds back the page's POST requests while the candidate acts.
    private static void whileSlow(Page page, Runnable actions) {
        page.evaluate("""
                () => {
                  const send = window.fetch;
                  const released = new Promise((resolve) => (window.release = resolve));
                  window.fetch = async (url, init) => {
                    if (init?.method?.toUpperCase() === "POST") await released;
                    return send(url, init);
                  };
                }""");
        actions.run();
        page.evaluate("window.release()");
    }

    @Test
    @Tag("long")
    void aLevelJudgesASecondSubmitAndMarksAVerdictForOlderCode(Stage stage) throws IOException {
        String right = Files.readString(Onsite.content().resolve("levels/stockroom/submissions/accepted/solution.py"));
        try (Onsite onsite = Onsite.start(home);
                Visit visit = stage.visit(onsite)) {
            Page page = visit.open("/levels/stockroom").page();
            visit.button("Start the clock").click();
            visit.write("Python", BROKEN);

            whileSlow(page, () -> visit.submit().paste(right).submit().paste("x = 1\n"));

            visit.seeVerdict("Accepted");
            assertThat(page.locator("#result")).containsText("changed the code since");
            visit.paste(right);
            assertThat(page.locator("#outdated")).hasCount(0);
        }
    }

    @Test
    void aMockRoundKeepsEveryTestAndEverySubmitButNoDoubleClick(Stage stage) {
        try (Onsite onsite = Onsite.start(home);
                Visit visit = stage.visit(onsite).expectRefusals()) {
            Page page = visit.open("/interview/two-sum").page();
            visit.button("Start the round").click();
            visit.write("Python", BROKEN);
            page.locator("#own-question")
                    .fill("Brute force first, then a map of what was seen. That's O(n) time and space.");
            page.locator("#own-question").press("Enter");
            assertThat(page.locator("#talk-log .me[id]").last()).containsText("Brute force");
            page.locator("#tests summary").click();
            addTest(page, "nonsense");
            assertThat(page.locator("#test-trouble")).isVisible();
            assertThat(page.locator("#test-input")).hasValue("nonsense");

            whileSlow(page, () -> {
                addTest(page, "nums = [1, 2], target = 3");
                addTest(page, "nums = [1, 3], target = 4");
                page.locator("#test-input").fill("nums = [");
                visit.paste(BROKEN)
                        .submit()
                        .paste(BROKEN + BROKEN)
                        .submit()
                        .submit()
                        .paste("x = 1\n");
            });

            assertThat(page.locator("#own-tests tbody tr")).hasCount(2);
            assertThat(page.locator("#test-input")).hasValue("nums = [");
            assertThat(page.locator("#runs > details > ul > li")).hasCount(2);
            assertThat(page.locator("#result")).containsText("changed the code since");
            page.reload();
            assertThat(page.locator("#result")).containsText("changed the code since");
        }
    }

    private static void addTest(Page page, String input) {
        page.locator("#test-input").fill(input);
        page.locator("#test-expected").fill("[0, 1]");
        page.locator("#test-expected").press("Enter");
    }
}
