package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static onsite.browser.ScriptedModel.ABOUT_A_ROUND;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Path;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A model's debrief, from the first yes to the next round. The model holds each reply until the test has looked.
@ExtendWith(Stage.class)
final class DebriefTest {
    private static final String PROBLEM = "remove-duplicates-sorted";
    private static final String PLAN = "I'll delete each duplicate as I go";
    private static final String ADVICE = "Trace one input before you submit.";

    @Test
    void aDebriefStreamsInAndLeadsToTheCoachARetryAndTheNextRound(Stage stage, @TempDir Path home) throws IOException {
        try (var model = new ScriptedModel();
                Onsite onsite = Onsite.start(home);
                Visit visit = stage.visit(onsite)) {
            model.connect(visit, "tiny");
            begin(visit);
            say(visit.page(), PLAN + ".");
            submit(visit, Onsite.submission(PROBLEM, "wrong_answer", "removes_while_walking.py"), "Wrong Answer");
            visit.endRound();
            String debrief = visit.page().url();

            agree(visit, model);
            Locator quoted = followTheQuote(visit.page());
            argue(visit, model);
            tryAgain(visit, model, quoted);
            playAnotherRound(visit, model);

            visit.page().navigate(debrief);
            assertThat(visit.page().locator("#outcome")).hasText("No.");
        }
    }

    private static void agree(Visit visit, ScriptedModel model) {
        Page page = visit.page();
        var reply = model.on(ABOUT_A_ROUND, "Grade: no\n\nYou said \"" + PLAN + "\" [1], and didn't test that.\n\n");
        assertThat(page.locator("#consent")).containsText("tiny, on this computer");
        visit.seeNoBarrier("the question before the first debrief");
        Assertions.assertThat(reply.request()).isNotDone();
        visit.button("Yes, now and from now on").click();

        assertThat(page.locator("#feedback")).containsText("and didn't test that.");
        assertThat(page.locator("#feedback")).not().containsText("Grade");
        assertThat(page.locator("#outcome")).not().hasText("No.");
        assertThat(page.locator("#said")).isEmpty();
        page.evaluate("window.notReloaded = true");
        reply.finish(ADVICE + "\n\nLevel: none\nWeaknesses: testing");

        assertThat(page.locator("#outcome")).hasText("No.");
        assertThat(page.locator("#debrief-text")).containsText(ADVICE);
        assertThat(page.locator("#debrief-text")).not().containsText("Weaknesses");
        assertThat(page.locator("#said")).hasText("Your debrief is here. No.");
        Assertions.assertThat(page.evaluate("window.notReloaded")).isEqualTo(true);
    }

    /// @return the quoted line
    private static Locator followTheQuote(Page page) {
        assertThat(page.locator(".round-lines")).isHidden();
        page.locator("#debrief-text a[href^='#line-']").click();

        Locator line = page.locator(".round-lines > :target");
        assertThat(line).containsText(PLAN);
        assertThat(line).isInViewport();
        return page.locator("#" + line.getAttribute("id"));
    }

    private static void argue(Visit visit, ScriptedModel model) {
        Page page = visit.page();
        model.on(ABOUT_A_ROUND, "```run judge\n" + Onsite.submission(PROBLEM, "accepted", "solution.py") + "```")
                .finish();
        var reply = model.on(ABOUT_A_ROUND, "That version passes, but yours skips the value after each deletion.\n\n");
        Locator message = page.getByLabel("Ask why, disagree, or ask for a drill");
        message.fill("My code is right.");
        visit.button("Send").press("Enter");

        assertThat(page.locator("#coach-reply")).containsText("yours skips the value");
        assertThat(message).isFocused();
        assertThat(message).isEmpty();
        page.keyboard().type("And what");
        reply.finish("So the grade stands.");

        assertThat(page.locator("#coach-lines > div"))
                .containsText(new String[] {"My code is right.", "Onsite ran this", "So the grade stands."});
        assertThat(page.locator("#coach-lines .ran")).containsText("passes every test");
        assertThat(page.locator("#said")).containsText("So the grade stands.");
        assertThat(message).isFocused();
        assertThat(message).hasValue("And what");
        assertThat(page.locator("#outcome")).hasText("No.");
        Assertions.assertThat(page.evaluate("window.notReloaded")).isEqualTo(true);
        visit.seeNoBarrier("a debrief with its coach");

        page.setViewportSize(Look.PHONE.width(), Look.PHONE.height());
        Assertions.assertThat(page.evaluate("document.documentElement.scrollWidth"))
                .isEqualTo(Look.PHONE.width());
        visit.seeNoBarrier("the coach on a phone");
        page.setViewportSize(Look.WIDE.width(), Look.WIDE.height());
    }

    private static void tryAgain(Visit visit, ScriptedModel model, Locator line) {
        Page page = visit.page();
        line.getByText("Try again from line").click();
        assertThat(visit.editor()).isVisible();
        assertThat(page.locator("#talk-log")).not().containsText(PLAN);
        say(page, "I'll keep one pointer to read and one to write.");
        var reply = model.on(ABOUT_A_ROUND, "Verdict: better\n\nThis plan skips nothing.\n\n");
        visit.endRound();

        assertThat(page.locator("#feedback")).containsText("This plan skips nothing.");
        assertThat(page.locator("#outcome")).hasText("You tried it again.");
        reply.finish();

        assertThat(page.locator("#outcome")).hasText("Better.");
        assertThat(page.locator("#said")).hasText("Your debrief is here. Better.");
        assertThat(page.locator("#then-and-now > div")).containsText(new String[] {PLAN, "one pointer to read"});
        visit.seeNoBarrier("a retry with its verdict");
    }

    private static void playAnotherRound(Visit visit, ScriptedModel model) {
        Page page = visit.page();
        begin(visit);
        say(page, "Two pointers, in one pass.");
        submit(visit, Onsite.submission(PROBLEM, "accepted", "solution.py"), "Accepted");
        var reply = model.on(ABOUT_A_ROUND, "Grade: no\n\nYou submitted without a test again.");
        reply.finish();
        visit.endRound();

        assertThat(page.locator("#debrief-text")).hasText("You submitted without a test again.");
        assertThat(page.locator("#consent")).hasCount(0);
        Assertions.assertThat(reply.request().join())
                .containsSubsequence("## Their earlier debriefs", "Weaknesses: testing.", ADVICE);
    }

    private static void begin(Visit visit) {
        visit.open("/interview/" + PROBLEM).button("Start the round").click();
        assertThat(visit.editor()).isVisible();
    }

    private static void say(Page page, String words) {
        page.waitForLoadState();
        page.locator("#own-question").fill(words);
        page.locator("#own-question").press("Enter");
        assertThat(page.locator("#talk-log .me[id]").last()).containsText(words);
        assertThat(page.locator("form[data-busy]")).hasCount(0);
    }

    private static void submit(Visit visit, String code, String verdict) {
        visit.write("Python", code).page().locator("#submit").click();
        assertThat(visit.page().locator("#runs .verdict").first()).containsText(verdict);
    }
}
