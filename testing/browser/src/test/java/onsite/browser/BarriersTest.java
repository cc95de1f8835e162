package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Axe finds nothing on any page, wide or on a phone.
@ExtendWith(Stage.class)
@Tag("long")
final class BarriersTest {

    @ParameterizedTest
    @EnumSource(Look.class)
    void pagesThatAreRead(Look look, Stage stage) {
        try (Visit visit = stage.visit(look).expectRefusals()) {
            for (String path : new String[] {
                "/problems",
                "/search?q=zzzz",
                "/search?q=cahce",
                "/practice/kata",
                "/practice/card",
                "/problems?company=google",
                "/problems?roadmap=trees",
                "/roadmap",
                "/lessons",
                "/approaches",
                "/approaches/category/hash-tables",
                "/submissions",
                "/plan",
                "/setup",
                "/interview/two-sum",
                "/mocks",
                "/today",
                "/welcome",
                "/welcome?company=google",
                "/practice",
                "/review",
                "/review?show=1",
                "/review?card=" + Onsite.printingCard() + "&typed=x",
                "/progress",
                "/applications",
                "/offers/new",
                "/pay",
                "/questions",
                "/paste",
                "/questions/url-shortener",
                "/stories",
                "/stories/new?question=made-a-mistake",
                "/questions/made-a-mistake",
                "/negotiation",
                "/counter-offer?company=Google&base=180K&want-base=200K&write=yes",
                "/counter-offer?base=much&write=yes",
                "/systems",
                "/simulator",
                "/systems/url-shortener",
                "/systems/distributed-cache/patterns/lock",
                "/object/parking-lot",
                "/object/parking-lot#interview",
                "/practice/object",
                "/practice/lab",
                "/lab/like-counter",
                "/day",
                "/nowhere"
            }) {
                visit.open(path).seeNoBarrier(path);
            }
            visit.open("/problems").page().keyboard().press("?");
            assertThat(visit.page().locator("dialog#keys")).isVisible();
            visit.seeNoBarrier("the keys");
        }
    }

    @ParameterizedTest
    @EnumSource(Look.class)
    void applications(Look look, Stage stage) {
        try (Visit visit = stage.visit(look)) {
            Page page = visit.open("/applications").page();
            page.locator("#company").fill("Harbor Lights");
            page.keyboard().press("Enter");
            assertThat(page.locator("#changed")).containsText("Harbor Lights: Applied");
            visit.seeNoBarrier("the board");
            page.locator(".board a").first().click();
            assertThat(page.locator("#history")).isVisible();
            visit.seeNoBarrier("an application");
            page.locator(".shortcuts a").first().click();
            assertThat(page.locator("#subject")).isVisible();
            visit.seeNoBarrier("an email");
        }
    }

    @ParameterizedTest
    @EnumSource(Look.class)
    void offers(Look look, Stage stage) {
        try (Visit visit = stage.visit(look)) {
            var examples = visit.open("/offers").page().getByText("Try it with three examples");
            if (examples.count() > 0) {
                visit.seeNoBarrier("no offers");
                examples.click();
            }
            if (requireNonNull(visit.page().viewportSize()).width < 760) {
                assertThat(visit.page().locator("#offers")).isHidden();
                visit.page().getByText("Year by year").click();
            }
            assertThat(visit.page().locator("#offers")).isVisible();
            visit.seeNoBarrier("offers");
            visit.page().locator(".offer a").first().click();
            assertThat(visit.page().locator("#base")).isVisible();
            visit.seeNoBarrier("one offer");
        }
    }

    @ParameterizedTest
    @EnumSource(Look.class)
    void theWorkbench(Look look, Stage stage) {
        try (Visit visit = stage.visit(look).expectRefusals()) {
            Page page = visit.page();
            visit.open("/problems/shortest-route");
            page.locator("#related summary").click();
            visit.seeNoBarrier("what companies are said to ask");
            visit.openProblem("two-sum").seeNoBarrier("the editor");
            visit.write("Java", "class Solution { nonsense }").submit().seeVerdict("Compile Error");
            visit.seeNoBarrier("a compile error");
            visit.shown("Code");
            visit.button("Reset").click();
            visit.button("Earlier versions").click();
            page.locator("#versions-list summary").first().click();
            visit.seeNoBarrier("earlier versions");
            visit.button("Close").click();
            visit.write("Java", Onsite.submission("two-sum", "wrong_answer", "java"))
                    .submit()
                    .seeVerdict("Wrong Answer");
            visit.seeNoBarrier("a wrong answer");
            visit.shown("Code");
            visit.write("Java", Onsite.submission("two-sum", "accepted", "java"));
            page.getByLabel("My time complexity").selectOption("2^n");
            visit.submit().seeVerdict("Accepted");
            assertThat(page.locator("#result .stated")).containsText("refuted");
            page.locator("#measurements > summary").click();
            visit.seeNoBarrier("an accepted submission");
            visit.tab("Your input").click();
            visit.seeNoBarrier("the input");
            for (String tab : new String[] {"Submissions", "Interview", "Solution"}) {
                visit.tab(tab).click();
                visit.seeNoBarrier(tab);
            }
            visit.open("/problems/two-sum/submissions").seeNoBarrier("a history");
            page.locator(".submissions a").first().click();
            assertThat(page.locator("code.language-java")).isVisible();
            visit.seeNoBarrier("a submission");
        }
    }

    @ParameterizedTest
    @EnumSource(Look.class)
    void aStoryOnItsWayToAGrade(Look look, Stage stage) {
        try (Visit visit = stage.visit(look).expectRefusals()) {
            Page page = visit.open("/mocks#other-rounds").page();
            page.locator("button[value=behavioral]").click();
            visit.button("Start the round").click();
            page.waitForURL("**/interview/session/*"); // and for its scripts, which make Enter send
            page.locator("#notes").fill("I work on pricing.");
            page.locator("#notes").press("Enter");
            visit.button("Go on to the question").click();
            assertThat(page.locator("#opening")).isVisible();
            page.locator("#notes")
                    .fill("Last May, prices went stale. I gave each a <b>version</b>. Refunds fell by half.");
            page.locator("#send-answer").click();
            assertThat(page.locator("#notes")).isEmpty();
            assertThat(page.locator("#talk-log .me[id]")).hasCount(2);
            visit.seeNoBarrier("a story round");
            visit.endRound();
            assertThat(page.locator("#outcome")).hasText("Not graded yet.");
            String debrief = page.url();
            page.getByText("See the text").click();
            assertThat(page.locator("#request")).containsText("<b>version</b>");
            visit.seeNoBarrier("an unread debrief");
            page.getByLabel("Paste the chat's whole reply").fill("Great story!");
            visit.button("Show the debrief").click();
            assertThat(page.locator("#reply-error")).isVisible();
            assertThat(page.locator("#reply")).hasValue("Great story!");
            visit.seeNoBarrier("a refused reply");
            page.navigate(debrief);
            page.getByText("Have a friend grade it").click();
            page.locator("input[name=grade][value=no]").check();
            page.locator("#remark").fill("Say what was at stake.");
            visit.seeNoBarrier("a friend's form");
            visit.button("Save the grade").click();
            assertThat(page.locator("#outcome")).hasText("No.");
            assertThat(page.locator("#debrief-text")).hasText("Say what was at stake.");
            page.locator(".folds > details > summary").all().forEach(Locator::click);
            assertThat(page.locator("#conversation")).containsText("<b>version</b>");
            visit.seeNoBarrier("a graded debrief");
        }
    }

    @ParameterizedTest
    @EnumSource(Look.class)
    void interviewsAndMockLoops(Look look, Stage stage) {
        try (Visit visit = stage.visit(look).expectRefusals()) {
            Page page = visit.open("/mocks#other-companies").page();
            page.locator("#meta summary").click();
            visit.seeNoBarrier("a company");
            page.locator("#meta button").click();
            visit.seeNoBarrier("a loop");
            page.locator("button[aria-label='Start: round 1']").click();
            assertThat(page.locator("#editor .cm-content")).isAttached();
            assertThat(page.locator("#problem")).isVisible();
            visit.seeNoBarrier("a round");
            visit.shown("Interviewer");
            page.locator("#own-question").fill("A map.");
            page.locator("#own-question").press("Enter");
            assertThat(page.locator("#talk-log .me[id]")).containsText("A map.");
            assertThat(page.locator("form[data-busy]")).hasCount(0);
            visit.shown("Code");
            assertThat(visit.editor()).isVisible();
            visit.seeNoBarrier("a round with its editor");
            visit.button("End the round").click();
            visit.seeNoBarrier("the question before a round ends");
            visit.button("Keep going").click();
            visit.endRound();
            page.locator(".folds summary").all().forEach(summary -> summary.click());
            visit.seeNoBarrier("the debrief");
            page.locator(".next a").click();
            assertThat(page.locator("#rounds")).containsText("Doesn't count");
            visit.seeNoBarrier("a loop after a round");
        }
    }

    @Test
    void everyReplyOfACallFitsOnALaptop(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/negotiation").page();
            page.setViewportSize(1280, 800);
            page.locator("button[value=google]").click();
            page.locator("#say-writing").check();
            visit.button("Say it").click();
            assertThat(page.locator("#say-writing")).hasCount(0);

            var whole = new LocatorAssertions.IsInViewportOptions().setRatio(0.99);
            assertThat(page.locator("#latest")).isInViewport(whole);
            assertThat(page.locator(".replies")).isInViewport(whole);
        }
    }

    @ParameterizedTest
    @EnumSource(Look.class)
    void negotiations(Look look, Stage stage) {
        try (Visit visit = stage.visit(look).expectRefusals()) {
            Page page = visit.open("/negotiation").page();
            page.locator("button[value=google]").click();
            visit.seeNoBarrier("a call");
            page.locator("input[name=amount-base]").fill("1K"); // this also chooses the sentence
            visit.button("Say it").click();
            assertThat(page.locator("#complaint")).containsText("You already have");
            visit.seeNoBarrier("an amount that's too low");
            page.locator("#say-data").check();
            visit.button("Say it").click();
            assertThat(page.locator("#complaint")).hasCount(0);
            page.locator("#say-sign").check();
            visit.button("Say it").click();
            assertThat(page.locator("#guess")).isVisible();
            visit.seeNoBarrier("the guess");
            page.locator("button[value=half]").click();
            page.locator("#moves summary").click();
            assertThat(page.locator("#moves li").first()).isVisible();
            visit.seeNoBarrier("its debrief");
        }
    }
}
