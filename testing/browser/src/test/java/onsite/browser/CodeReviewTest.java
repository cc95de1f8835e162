package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Stage.class)
final class CodeReviewTest {

    @Test
    void aBadInputIsKeptAndMergingEverythingGetsNoPraise(Stage stage) {
        try (Visit visit = stage.visit().expectRefusals()) {
            Page page = visit.open("/reviews/problems").page();
            visit.seeNoBarrier("the start of reviews");
            page.locator("button[value=python]").click();
            page.getByText("It's wrong").press("Enter");
            page.locator("#input").fill("no such input");
            page.locator("#input").press("Control+Enter");
            assertThat(page.locator(".deciding [role=alert]")).containsText("Line 1");
            assertThat(page.locator("#input")).hasValue("no such input");
            visit.seeNoBarrier("a review");

            for (int i = 1; i <= 5; i++) {
                assertThat(page.locator(".road [aria-current]")).containsText(i + " of 5");
                visit.button("Merge it").press("Enter");
                visit.button(i < 5 ? "Next program" : "See how it went").press("Enter");
            }
            assertThat(page.locator("h1")).containsText("got past you.");
            visit.seeNoBarrier("the debrief of reviews");
        }
    }
}
