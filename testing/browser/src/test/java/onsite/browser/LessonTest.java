package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A lesson from the first prediction to the check.
@ExtendWith(Stage.class)
final class LessonTest {
    @Test
    void eachRunUnfoldsTheNextPart(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/lesson/retries").page();
            assertThat(page.getByText("Follow one request")).isHidden();
            visit.seeNoBarrier("a lesson");

            page.getByLabel("The database is healthy again").pressSequentially("10%\n");
            assertThat(page.locator(".claim").first()).containsText("100%");
            assertThat(page.getByText("Follow one request")).isVisible();
            for (int i = 1; i <= 2; i++) {
                page.locator(".claim").nth(i).getByText("Just run it").click();
                assertThat(page.locator(".claim").nth(i)).containsText("Failed requests");
            }
            assertThat(page.locator(".claim").first()).containsText("10%");

            page.getByLabel("Waiting twice as long").check();
            page.getByLabel("now, later, or never").check();
            visit.button("Check my answers").click();
            assertThat(page.locator("#check .complaint")).containsText("only later");
            visit.seeNoBarrier("a lesson that has run");
            page.getByLabel("one retry per ten").check();
            visit.button("Check my answers").click();
            assertThat(page.locator("#check")).containsText("You've finished this lesson.");

            visit.open("/lessons");
            assertThat(page.locator(".tasks .done")).containsText("Retries");
            visit.seeNoBarrier("the list of lessons");
        }
    }
}
