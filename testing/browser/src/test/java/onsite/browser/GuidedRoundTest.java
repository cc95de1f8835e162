package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A coding round without a model, by its search and its buttons.
@ExtendWith(Stage.class)
final class GuidedRoundTest {
    private static final String WRONG =
            "class Solution:\n    def two_sum(self, nums, target):\n        return [0, 0]\n";

    @Test
    void theButtonsLeadFromTheFirstQuestionToTheDebrief(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/interview/two-sum").page();
            visit.button("Start the round").click();
            assertThat(visit.editor()).isVisible();
            assertThat(page.locator("#guided")).containsText("Nobody answers your messages");
            Locator latest = page.locator("#talk-log .latest");

            page.locator("#own-question").fill("Could there be duplicates?");
            page.locator("#own-question").press("Enter");
            assertThat(page.locator("#talk-log > .me[id]:last-child")).containsText("duplicates");
            search(visit);
            assertThat(latest).containsText("Values can repeat");

            visit.button("Ask me a question").click();
            assertThat(latest).containsText("How would you solve it");
            explain(visit);

            visit.write("Python", WRONG).button("Check my code").click();
            assertThat(latest).containsText("Walk me through your code with");
            visit.button("Get a hint").click();
            assertThat(latest).containsText("which number are you missing");
            visit.paste(Onsite.submission("two-sum", "accepted", "solution.py"));
            page.locator("#submit").click();
            assertThat(latest).containsText("That passes all the tests.");
            assertThat(visit.button("Check my code")).hasCount(0);
            visit.button("Ask me a question").click();
            assertThat(latest).containsText("time and space complexity");

            visit.endRound();
            assertThat(page.locator("#request")).containsText("Could there be duplicates?");
            assertThat(page.locator("#request")).containsText("One pass with a map.");
        }
    }

    private static void search(Visit visit) {
        Page page = visit.page();
        page.getByText("Ask about the task").click();
        page.getByLabel("Search the questions").fill("duplicates");
        Locator found = page.locator("#facts button:visible");
        assertThat(found).hasText(new String[] {"Can the same value appear more than once?"});
        visit.seeNoBarrier("a guided round");
        found.click();
    }

    private static void explain(Visit visit) {
        Page page = visit.page();
        page.locator("#approach summary").click();
        page.getByLabel("How it works").fill("One pass with a map.");
        page.getByLabel("Time complexity").fill("n");
        visit.button("Say it").click();
        assertThat(page.locator("#talk-log .me[id]").last()).containsText("Time: n");
    }
}
