package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Interview mode alone, and a whole mock loop with an interviewer's window beside the candidate's.
@ExtendWith(Stage.class)
final class MockLoopTest {
    private static final int LOOPS_ROUNDS = 5;
    private static final double VERDICT_MILLIS = 300_000;

    private static void say(Page page, String words) {
        page.locator("#own-question").fill(words);
        page.locator("#own-question").press("Enter");
        assertThat(page.locator("#talk-log .me[id]").last()).containsText(words);
        assertThat(page.locator("form[data-busy]")).hasCount(0);
    }

    /// Explains an approach, and adds a test.
    private static void prepare(Page page) {
        assertThat(page.locator(".cm-content")).isVisible();
        say(page, "Brute force first, then a map of what was seen. That's O(n) time and space.");
        say(page, "Every earlier value is in the map.");
        page.locator("#tests summary").click();
        Locator test = page.locator("#own-tests form");
        test.locator("textarea")
                .fill(requireNonNull(test.locator("#test-format pre").textContent()));
        test.locator("input[name=expected]").fill("as in the example");
        test.locator("button").click();
        assertThat(page.locator("#own-tests tbody tr")).hasCount(1);
    }

    private static void seeAccepted(Locator runs) {
        assertThat(runs.locator(".verdict").first())
                .hasText(
                        Pattern.compile("\\s*Accepted\\s*"),
                        new LocatorAssertions.HasTextOptions().setTimeout(VERDICT_MILLIS));
    }

    @Test
    void interviewModeGoesFromTheClarifyingQuestionToTheEvidence(Stage stage) {
        try (Visit visit = stage.visit().expectRefusals()) {
            Page page = visit.page();
            visit.openProblem("remove-duplicates-sorted");
            visit.tab("Interview").click();
            page.locator("a[href='/interview/remove-duplicates-sorted']").click();
            visit.button("Start the round").click();

            assertThat(page.locator(".road li[aria-current=step]")).containsText("Clarify");
            assertThat(page.locator("#reply-1")).hasCount(0);
            page.locator("#clarify summary").click();
            page.locator("#clarify button[aria-label^='Ask: ']").first().click();
            assertThat(page.locator("#reply-1")).isVisible();
            visit.button("Next stage").click();
            assertThat(page.locator(".road li[aria-current=step]")).containsText("Think");

            prepare(page);
            visit.button("Next stage").click();
            assertThat(page.locator(".road li[aria-current=step]")).containsText("code");
            visit.write("Java", Onsite.submission("remove-duplicates-sorted", "accepted", "java"));
            assertThat(page.locator("#saved")).hasText("Saved");
            page.reload();
            assertThat(page.locator(".cm-content")).containsText("class Solution");
            page.locator("#run").click();
            seeAccepted(page.locator("#runs"));
            page.locator("#submit").click();
            assertThat(page.locator("#runs > details > ul > li")).hasCount(2);
            seeAccepted(page.locator("#runs"));
            assertThat(page.locator("#talk-log .latest")).containsText("That passes all the tests.");

            visit.button("Pause").click();
            assertThat(page.locator("#session")).containsText("Paused");
            visit.button("Resume").click();
            visit.button("End the round").click();
            visit.button("Keep going").click();
            assertThat(page.locator("#ending")).isHidden();
            visit.endRound();
            assertThat(page.locator("#outcome")).containsText("Accepted");
            assertThat(page.locator("#standing")).containsText("it counts as a yes, for the code alone");
            assertThat(page.locator("#facts")).containsText("Submissions");
            page.locator("#conversation summary").click();
            assertThat(page.locator("#conversation")).containsText("O(n) time and space");
            visit.pasteDebrief("Grade: no\n\nYou only tested an example.");
            assertThat(page.locator("#outcome")).hasText("No.");
            assertThat(page.locator("#standing")).hasCount(0);
        }
    }

    @Test
    @Tag("long")
    void aWholeLoopThatAFriendGrades(Stage stage) {
        try (Visit candidate = stage.visit().expectRefusals()) {
            Page page = candidate.page();

            draw(candidate, "linkedin");
            String loop = page.url();

            begin(page, 1);

            codingRound(candidate);
            over(candidate, 1);

            for (int round = 2; round <= LOOPS_ROUNDS; round++) {
                begin(page, round);
                if (page.url().contains("/design/")) {
                    designRound(candidate, loop, round);
                    continue;
                }
                if (page.locator("#notes-help[data-ungraded]").count() > 0) {
                    candidate.button("Skip the introduction").click(); // it has no draft
                    assertThat(page.locator("#notes-help[data-ungraded]")).hasCount(0);
                }
                if (page.locator("#notes").count() > 0) {
                    page.locator("#notes").fill("What I said in round " + round);
                    assertThat(page.locator("#notes-saved")).hasText("Saved");
                    page.reload();
                    assertThat(page.locator("#notes")).hasValue("What I said in round " + round);
                    if (page.locator("#send-answer").count() > 0) {
                        page.locator("#send-answer").click();
                        assertThat(page.locator("#talk-log .me")).containsText("in round " + round);
                        assertThat(page.locator("#notes")).hasValue("");
                    }
                }
                over(candidate, round);
            }

            assertThat(page.locator("h1")).hasText("Not decided yet");
            assertThat(page.locator("#reasons")).containsText("of 5 rounds don't count");
            assertThat(page.locator("#rounds")).containsText(": Accepted");
            assertThat(page.locator("#rounds")).containsText("Graded by a friend.");
            candidate.open("/mocks");
            assertThat(page.locator(".tasks").first()).containsText("Not decided yet");
            page.goBack();
            page.locator("#rounds button[aria-label='Try again: round 2']").click();
            candidate.endRound();
        }
    }

    private static void draw(Visit visit, String company) {
        Page page = visit.open("/mocks#other-companies").page();
        Locator fold = page.locator("#" + company);
        fold.locator("summary").click();
        fold.locator("select[name=level]").selectOption("senior");
        fold.locator("input[name=seed]").fill("7");
        fold.locator("button").click();
        assertThat(page.locator("#rounds > li")).hasCount(LOOPS_ROUNDS);
    }

    private static void begin(Page page, int round) {
        page.locator("button[aria-label='Start: round " + round + "']").click();
        assertThat(page.locator("body.room")).isVisible();
    }

    /// The round is the design interview: its address leads there, and it ends when that does.
    private static void designRound(Visit candidate, String loop, int round) {
        Page page = candidate.page();
        String room = page.url();
        page.navigate(loop);
        page.locator("button[aria-label='Continue: round " + round + "']").click();
        assertThat(page).hasURL(room);
        page.locator("header form[action$='/end'] button").click();
        page.locator("#ending .primary").click();
        assertThat(page.locator("#outcome")).isVisible();
        page.locator(".next a").click();
        assertThat(page.locator("main")).containsText("Here's my last question.");
        candidate.endRound();
        page.locator(".next a").click();
        assertThat(page.locator("#rounds > li").nth(round - 1)).containsText("Doesn't count");
    }

    private static void codingRound(Visit candidate) {
        Page page = candidate.page();

        page.locator("#own-question").fill("May I write helper classes?");
        page.locator("#own-question").press("Enter");
        assertThat(page.locator("#talk-log .me[id]")).containsText("May I write helper classes?");
        prepare(page);
        String slug = requireNonNull(page.locator("#coding").getAttribute("data-slug"));
        candidate.write("Java", Onsite.submission(slug, "accepted", "java"));
        page.keyboard().press("Control+End");
        page.keyboard().type("// thinking aloud");

        assertThat(page.locator("#hint-0")).hasCount(0);
        candidate.button("Get a hint").click();
        assertThat(page.locator("#hint-0")).isVisible();

        page.locator("#submit").click();
        seeAccepted(page.locator("#runs"));
    }

    /// Ends the round, and has a friend grade it if it has anything to grade.
    private static void over(Visit candidate, int round) {
        Page page = candidate.page();
        candidate.endRound();
        assertThat(page.locator("#outcome")).isVisible();
        if (round == 1 || round == LOOPS_ROUNDS) {
            page.getByText("Have a friend grade it").click();
            Locator form = page.locator("form[action$='/friend']");
            form.locator("#remark").fill("Well done in round " + round);
            form.locator("input[value=yes]").check();
            form.locator("button").click();
            assertThat(page.locator("main")).containsText("Well done in round " + round);
        }
        page.locator(".next a").click();
        Locator row = page.locator("#rounds > li").nth(round - 1);
        if (round == 1) { // it solved only one of its two problems, which rules out a yes
            assertThat(row).containsText(Pattern.compile("Graded by a friend.\\s+No\\s*$"));
        } else if (round == LOOPS_ROUNDS) { // it's behavioral, and a friend hears what isn't typed
            assertThat(row).containsText(Pattern.compile("Graded by a friend.\\s+Yes\\s*$"));
        } else {
            assertThat(row).containsText(Pattern.compile("Doesn't count|Not graded"));
        }
    }
}
