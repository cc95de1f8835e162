package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A mock round in the shared editor.
@ExtendWith(Stage.class)
final class EditorRoomTest {
    @Test
    void theInterviewerSeesTheDraftAndTheVerdict(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/mocks#other-rounds").page();
            page.locator("button[value=squash]").click();
            visit.button("Start the round").click();
            assertThat(page.locator("#statement-text")).isVisible();
            visit.editor().click();
            page.keyboard().press("Control+End");
            page.keyboard().insertText("\n\n");
            visit.button("Check my code").click();
            assertThat(page.locator("#talk-log .latest")).containsText("Try the case from the report.");
            visit.seeNoBarrier("the room");

            visit.submit();
            assertThat(page.locator("#talk-log .latest")).containsText("isn't right yet");
            visit.button("Pause").click();
            visit.button("Resume").click();
            assertThat(visit.editor()).isVisible();
            visit.endRound();
        }
    }
}
