package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A candidate who reads what the assistant proposes.
@ExtendWith(Stage.class)
final class AssistedTest {
    private static void press(Visit visit, String button) {
        visit.button(button).click();
        assertThat(visit.page().locator("#assisted[aria-busy]")).hasCount(0);
    }

    private static void open(Visit visit, String title) {
        Page page = visit.page();
        page.locator("#request").fill("Small amounts are never paid out");
        press(visit, "Send");
        if (!page.locator(".proposal h2").innerText().startsWith(title)) {
            press(visit, "Another way");
        }
        assertThat(page.locator(".proposal h2")).containsText(title);
    }

    @Test
    void aWrongProposalIsCaughtByItsLine(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/assisted/payouts").page();
            visit.button("Start the clock").click();
            visit.editor().click();
            page.keyboard().insertText("cheating");
            assertThat(visit.editor()).not().containsText("cheating");

            visit.button("Add a test").click();
            page.keyboard().insertText(" Later.");
            open(visit, "Carry small amounts");
            page.locator("#change tr", new Page.LocatorOptions().setHasText("waiting.put"))
                    .click();
            visit.seeNoBarrier("a proposal");
            press(visit, "Discard");
            open(visit, "Add up the whole balance");
            press(visit, "Apply");
            assertThat(page.locator("#files .changed")).hasText(new String[] {"MyTests.java", "Payouts.java"});
            press(visit, "Run tests");
            assertThat(page.locator("#tests-title")).hasText("1 of 5 tests fails");

            page.reload();
            visit.tab("MyTests.java").click();
            assertThat(visit.editor()).containsText("go here. Later.");
            visit.button("Next stage").click();
            visit.button("End the round").click();
            page.locator("#answer1").fill("2");
            visit.seeNoBarrier("the questions");
            visit.button("See the debrief").click();
            Locator decisions = page.locator("#decisions");
            assertThat(decisions).containsText("caught it by reading");
            assertThat(page.locator("#replayed")).containsText("Fixed “small amounts wait");
            visit.seeNoBarrier("the debrief");
        }
    }
}
