package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The verdict is on the page while its explanation is still to come, and stays where it is.
@ExtendWith(Stage.class)
final class VerdictFirstTest {
    /// Wrong from the second sample on. It sleeps when it is asked for that one alone, as the judge
    /// does to explain a failure.
    private static final String SLOW_TO_EXPLAIN = """
            import time

            class Solution:
                alone = True

                def max_window_sum(self, values, k):
                    if values == [4, -1, 2, 7, -3, 5]:
                        Solution.alone = False
                        return 9
                    if Solution.alone:
                        time.sleep(5)
                    return 0
            """;

    private static Visit submitted(Stage stage) {
        Visit visit = stage.visit()
                .openProblem("max-window-sum")
                .write("Python", SLOW_TO_EXPLAIN)
                .submit()
                .seeVerdict("Wrong Answer");
        assertThat(visit.page().locator("#evidence[aria-busy]")).containsText("Finding the smallest input that fails");
        return visit;
    }

    private static void seeExplanation(Page page) {
        assertThat(page.locator("#evidence:not([aria-busy])")).containsText("Smallest failing input");
    }

    @Test
    void theProblemPageAddsTheExplanationBelowTheVerdict(Stage stage) {
        try (Visit visit = submitted(stage)) {
            assertThat(visit.button("Submit")).hasAttribute("aria-disabled", "false");
            Locator verdict = visit.page().locator("#result .verdict-line");
            var place = verdict.boundingBox();

            seeExplanation(visit.page());

            assertThat(verdict.boundingBox()).usingRecursiveComparison().isEqualTo(place);
        }
    }

    @Tag("long")
    @Test
    void acceptedIsShownBeforeTheFollowUpAndStaysInItsPlace(Stage stage) {
        String slowOnLongLists = """
        import time

        class Solution:
            def reverse_list(self, head):
                reversed_part, length = None, 0
                while head:
                    head.next, reversed_part, head = reversed_part, head, head.next
                    length += 1
                if length > 5000:
                    time.sleep(3)
                    return None
                return reversed_part
        """;
        try (Visit visit = stage.visit()
                .openProblem("reverse-list")
                .write("Python", slowOnLongLists)
                .submit()) {
            Locator early = visit.page().locator("#passed .verdict");
            early.waitFor();
            var place = early.boundingBox();
            assertThat(early).hasText("Accepted");

            visit.seeVerdict("Accepted");

            assertThat(early).isHidden();
            assertThat(visit.page().locator("#verdict-line .gist")).containsText("Follow-up");
            assertThat(visit.verdict().boundingBox()).usingRecursiveComparison().isEqualTo(place);
            assertThat(visit.page().locator("#evidence .say")).containsText("In the follow-up: ");
        }
    }

    @Tag("long")
    @Test
    void theSubmissionPageKeepsTheCodeInItsPlace(Stage stage) {
        try (Visit visit = submitted(stage)) {
            Page page = visit.page();
            visit.open("/submissions/" + page.locator("#result").getAttribute("data-id"));
            assertThat(page.locator("#evidence[aria-busy]")).isVisible();
            assertThat(visit.verdict()).hasText("Wrong Answer");
            var place = page.locator(".numbered").boundingBox();

            seeExplanation(page);

            assertThat(page.locator(".numbered").boundingBox())
                    .usingRecursiveComparison()
                    .isEqualTo(place);
        }
    }
}
