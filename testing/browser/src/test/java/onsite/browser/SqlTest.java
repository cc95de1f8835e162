package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Keyboard;
import com.microsoft.playwright.Page;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Stage.class)
final class SqlTest {
    @Test
    void aQueryIsCompletedJudgedAndTriedOnItsFailingDatabase(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/sql/monthly-leaderboard").page();
            Keyboard keys = page.keyboard();
            visit.editor().click();
            keys.press("Control+a");
            keys.press("Delete");
            keys.type("SELECT c.na");
            assertThat(page.locator(".cm-tooltip-autocomplete li")).hasText("name");
            keys.type("me, 0, 0, 1 FROM custmers c ORDER BY c.id");
            keys.press("Control+Enter");
            visit.seeVerdict("Error");
            assertThat(page.locator("#result [data-line]")).hasAttribute("data-column", "29");

            visit.editor().click();
            keys.press("Control+a");
            keys.press("Delete");
            keys.insertText("SELECT c.name, 0, 0, 1 FROM customers c ORDER BY c.id");
            visit.submit();
            assertThat(page.locator("#result tr.marked").first()).containsText("missing");
            visit.seeNoBarrier("a failing database");

            visit.button("Open it in the scratchpad").click();
            keys.press("Control+End");
            keys.insertText("SELECT count(*) AS items FROM order_items;");
            keys.press("Control+Enter");
            visit.seeVerdict("Done");
            assertThat(page.locator("#result figure td").first()).hasText("1");
            visit.seeNoBarrier("the scratchpad's results");
        }
    }
}
