package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// "Try again from line …" reopens a round as it was, and changes no result.
@ExtendWith(Stage.class)
final class RetryTest {
    private static final String PROBLEM = "remove-duplicates-sorted";

    @Test
    void aCodingRoundReopensWithItsBug(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/interview/" + PROBLEM).page();
            visit.button("Start the round").click();
            say(page, "#own-question", "I'll delete each duplicate as I go. That's O(n) time and O(1) space.");
            visit.write("Python", Onsite.submission(PROBLEM, "wrong_answer", "removes_while_walking.py"));
            page.locator("#submit").click();
            assertThat(page.locator("#runs .verdict").first()).containsText("Wrong Answer");
            submitSolution(visit);
            visit.endRound();
            String debrief = page.url();
            List<String> before = standing(visit, debrief);

            retry(page, "del nums[i]");

            assertThat(visit.editor()).containsText("del nums[i]");
            assertThat(page.locator("#talk-log")).containsText("I'll delete each duplicate");
            assertThat(page.locator("#runs .verdict")).hasCount(0);
            submitSolution(visit);
            visit.endRound();
            assertThat(page.locator("#result")).containsText("Your first result stays as it was.");
            assertThat(page.locator("#then-and-now > div").first()).containsText("Wrong Answer");
            assertThat(page.locator("#then-and-now > div").last()).not().containsText("Wrong Answer");
            visit.seeNoBarrier("both tries");
            Assertions.assertThat(standing(visit, debrief)).isEqualTo(before);
        }
    }

    @Test
    void aDesignReopensWithItsDrawing(Stage stage) {
        try (Visit visit = stage.visit()) {
            Whiteboard board = Whiteboard.inNewInterview(visit);
            Page page = visit.page();
            board.press("n").type("Postgres\n").saved();
            say(page, "#own-question", "I start with the storage.");
            visit.button("Done designing").click();
            assertThat(visit.button("Done designing")).hasCount(0);
            endInterview(visit);
            assertThat(page.locator("#outcome")).isVisible();
            String debrief = page.url();
            List<String> before = standing(visit, debrief);

            retry(page, "I start with the storage.");

            assertThat(page.locator("#board")).containsText("Postgres");
            say(page, "#own-question", "This time, I add a service.");
            endInterview(visit);
            assertThat(page.locator("#result")).containsText("Your first result stays as it was.");
            assertThat(page.locator("#then-and-now > div").last()).containsText("I add a service");
            Assertions.assertThat(standing(visit, debrief)).isEqualTo(before);
        }
    }

    @Test
    void aStoryIsToldAgain(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.page();
            visit.open("/mocks#other-rounds");
            page.locator("button[value=behavioral]").click();
            visit.button("Start the round").click();
            say(page, "#notes", "I work on pricing.");
            visit.button("Go on to the question").click();
            assertThat(page.locator("#opening")).isVisible();
            say(page, "#notes", "Last May, our prices went stale. We rewrote the importer. We tested it for a week.");
            visit.endRound().pasteDebrief("Grade: no\n\nWhich part was yours?");
            String debrief = page.url();
            List<String> before = standing(visit, debrief);

            retry(page, "We rewrote");

            assertThat(page.locator("#talk-log")).not().containsText("We rewrote");
            say(page, "#notes", "Last May, our prices went stale. I rewrote the importer, and refunds fell by half.");
            visit.endRound();
            assertThat(page.locator("#then-and-now > div").first()).containsText("We rewrote the importer.");
            assertThat(page.locator("#then-and-now > div").last()).containsText("I rewrote the importer");
            Assertions.assertThat(standing(visit, debrief)).isEqualTo(before);
        }
    }

    /// The round's result and readiness. Leaves the page on the debrief.
    private static List<String> standing(Visit visit, String debrief) {
        Page page = visit.open("/progress").page();
        String readiness = page.locator(".readiness").innerText();
        page.navigate(debrief);
        return List.of(
                readiness,
                page.locator("#result").innerText(),
                String.join("", page.locator("#facts").allInnerTexts()));
    }

    /// From the first of the candidate's lines that has these words.
    private static void retry(Page page, String words) {
        page.locator("#conversation summary").click();
        page.locator(".round-lines > .me", new Page.LocatorOptions().setHasText(words))
                .first()
                .getByText("Try again from line")
                .click();
        assertThat(page.locator("#talk-log")).isVisible();
        page.waitForLoadState();
    }

    private static void submitSolution(Visit visit) {
        visit.paste(Onsite.submission(PROBLEM, "accepted", "solution.py"));
        visit.page().locator("#submit").click();
        assertThat(visit.page().locator("#runs .verdict").first()).containsText("Accepted");
    }

    /// The interviewer says an unconfirmed design back before the interview ends.
    private static void endInterview(Visit visit) {
        visit.button("End the round").click();
        visit.page().locator("#ending form[action$='/end'] button").click();
        assertThat(visit.page().locator("#ending")).isHidden();
        assertThat(visit.page().locator("#review")).isVisible();
        visit.page().waitForLoadState();
        visit.endRound();
    }

    private static void say(Page page, String field, String words) {
        assertThat(page.locator(field)).isVisible();
        page.waitForLoadState();
        page.locator(field).fill(words);
        page.locator(field).press("Enter");
        assertThat(page.locator("#talk-log .me[id]").last()).containsText(words);
        assertThat(page.locator("form[data-busy]")).hasCount(0);
    }
}
