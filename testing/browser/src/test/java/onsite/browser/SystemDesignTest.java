package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A system design interview from the first question to the debrief. The design is drawn by
/// keyboard alone.
@ExtendWith(Stage.class)
final class SystemDesignTest {

    @Test
    void aDesignLosesItsCache(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/design/news-feed").page();
            visit.seeNoBarrier("the start of a design interview");
            page.locator(".next button, .next a.button").first().click();

            say(page, "How many people use it, and how often do they open the feed?");
            assertThat(page.locator("#talk-log > div").last()).containsText("how often do they open the feed?");
            assertThat(page.locator("form[data-busy]")).hasCount(0);
            assertThat(page.locator("#guided")).containsText("Nobody answers");
            page.getByText("Ask about the task").click();
            page.locator("[data-filters=facts]").fill("zebra");
            assertThat(page.locator("#no-fact")).isVisible();
            page.locator("[data-filters=facts]").fill("daily active users");
            assertThat(page.locator("#facts li:has([value=budget])")).isHidden();
            page.locator("#facts li:has([value=people]) button").click();
            assertThat(page.locator("#talk-log .latest")).containsText("illion people use it each day");
            lookUp(page, "feeds");
            assertThat(page.locator("#confirmed"))
                    .containsText(Pattern.compile("Each person opens the feed \\d+ times"));
            assertThat(page.locator("#own-question")).hasValue("");
            visit.seeNoBarrier("questions to the interviewer");
            String people = page.locator("#confirmed li").first().innerText();
            long millions = Math.round(
                    Double.parseDouble(people.replaceAll("[^\\d.]", "")) * (people.contains("billion") ? 1000 : 1));
            int feeds = Integer.parseInt(
                    page.locator("#confirmed li").nth(1).innerText().replaceAll("\\D", ""));
            long size = Math.max(1, millions * feeds / 400);
            visit.button("I know enough").click();

            String average = millions + "M people × " + feeds + "/day ÷ 86,400";
            page.getByLabel("Requests at peak").fill(average);
            assertThat(page.locator("#sum-requests"))
                    .containsText(String.format(Locale.ROOT, "%,.0f/s", millions * 1e6 * feeds / 86_400));
            assertThat(page.locator("#talk-log .latest")).containsText("That's the average.");
            visit.seeNoBarrier("estimates");
            page.getByLabel("Requests at peak").fill(average + " × 3");
            page.getByLabel("Storage for 5 years").fill(millions + "M ÷ 5 × 1 KB × 365 × 5");
            assertThat(page.locator("#sum-storage")).containsText("B");
            visit.button("Done estimating").click();

            drawAFeed(page, size);
            page.locator("#api").fill("GET /feed?before=ID returns 20 posts");
            visit.seeNoBarrier("a drawing");
            visit.button("Done designing").click();
            assertThat(page.locator("#review")).containsText("Service reads from Database, then reads from Cache.");
            visit.seeNoBarrier("a design said back");
            page.locator("#review [action$='/confirm'] button").click();
            assertThat(page.locator(".diving h2")).containsText("The cache dies");
            page.getByLabel("How many requests fail?").fill("0");
            page.getByLabel("What's the p99 now?").fill("300");
            visit.button("Run it").click();
            assertThat(page.locator("#review")).containsText("What does Service do if Cache doesn't answer?");
            visit.button("The request fails").click();
            visit.button("That's right, run it").click();
            assertThat(page.locator("#result")).hasText("Objective missed");
            assertThat(page.locator(".diving td.bad").first()).containsText("%");
            page.locator("#own-question").fill("Should I add replicas? I think so.");
            page.locator("#own-question").press("Enter");
            assertThat(page.locator("#talk-log .me").last()).containsText("I think so.");
            visit.seeNoBarrier("a run");

            visit.button("End the round").click();
            visit.button("Keep going").click();
            visit.endRound();
            assertThat(page.locator("#readers")).containsText("Get your debrief");
            assertThat(page.locator("#standing")).hasText("It has no grade until somebody reads it.");
            assertThat(page.locator("#words")).containsText("GET /feed?before=ID");
            page.getByText("Practice: how does this system work?").click();
            visit.button("Timelines only hold the IDs of posts").click();
            assertThat(page.getByText("Right.", new Page.GetByTextOptions().setExact(true)))
                    .isVisible();
            visit.seeNoBarrier("the debrief of a design");
            page.getByText("Break a real one").click();
            assertThat(page.locator("h1")).containsText("News feed");
            page.goBack();
            visit.button("Fix my design").click();
            assertThat(page.locator("[data-component=service]"))
                    .containsText(String.format(Locale.ROOT, "%,d machines", 14 * size));
            visit.button("Run it again").click();
            assertThat(page.locator("#result")).hasText("Objective missed");
        }
    }

    @Test
    void aPastedQuestionGetsABoardAndADebrief(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/pasted-designs").page();
            visit.seeNoBarrier("the form for a design question");
            page.getByLabel("The question").fill("Design Google Docs");
            visit.button("Add question").click();
            page.getByText("Type the facts").click();
            page.getByLabel("Scale").fill("40 million people edit each day.");
            visit.button("Save").click();
            assertThat(page.getByText("Show the facts")).isVisible();
            assertThat(page.getByText("40 million people")).isHidden();
            visit.seeNoBarrier("the facts of a pasted design");
            page.locator(".next button").click();

            lookUp(page, "scale");
            assertThat(page.locator("#talk-log .latest")).containsText("40 million people");
            var board = new Whiteboard(page).focus();
            draw(board, "service", 2);
            draw(board, "database", 2);
            assertThat(board.saved().parts()).hasCount(2);
            say(page, "The service orders the edits, and appends each one to the database.");
            assertThat(page.locator("#talk-log .me").last()).containsText("orders the edits");
            visit.seeNoBarrier("the room of a pasted design");
            visit.button("Done designing").click();
            assertThat(page.locator(".diving h2")).containsText("A machine that holds your data dies");

            visit.endRound();
            assertThat(page.locator("#standing")).hasText("It has no grade until somebody reads it.");
            assertThat(page.locator("#unsimulated")).isVisible();
            visit.seeNoBarrier("the debrief of a pasted design");
        }
    }

    @Test
    void aRouteIsCorrectedByClickingBoxes(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = Whiteboard.inNewInterview(visit).page();
            var board = new Whiteboard(page);
            page.getByText("Your design as text").click();
            page.locator("#drawing")
                    .fill("components: {web: {kind: service, calls: [links]}, links: {kind: database}, log: {kind:"
                            + " queue}}");
            assertThat(page.locator("[data-component]")).hasCount(3);
            board.saved();
            visit.button("Done designing").click();
            assertThat(page.locator("#review")).containsText("None of these requests uses Log.");
            page.waitForLoadState();

            page.getByLabel("Correct the route of create").click();
            board.part("web").click();
            board.part("log").click();
            Locator form = page.locator("details[open] > form.walk");
            form.getByLabel("What it does").last().selectOption("writes");
            visit.seeNoBarrier("a route's form");
            form.getByText("Save the route").click();
            assertThat(page.locator("#review")).containsText("After the answer has gone out, Web writes to Log.");
        }
    }

    /// Its timelines have nothing behind them, so with any numbers it fails when they die.
    ///
    /// @param size multiplies its machines
    private static void drawAFeed(Page page, long size) {
        var board = new Whiteboard(page).focus();
        draw(board, "service", 14 * size);
        draw(board, "database", 8 * size);
        board.press("Shift+Tab");
        assertThat(board.part("service")).isFocused();
        draw(board, "cache", 6 * size);
        board.setting("assume.hits").pressSequentially("100\n");
        assertThat(page.locator(".needs .good")).hasCount(2);
        board.part("service").focus();
        draw(board, "workers", 4 * size);
        board.press("c", "Shift+Tab", "Enter").saved();
        assertThat(board.arrow("workers", "cache")).isFocused();
        board.arrow("service", "workers").focus();
        page.locator("#editing [name=for][value=post]").check();
        assertThat(page.locator(".needs .good")).hasCount(3);
        assertThat(page.locator("#cost")).hasText(String.format(Locale.ROOT, "$%,d a month", 10_850 * size));
        assertThat(page.locator("#drawing")).hasValue(Pattern.compile("machines: " + 14 * size + "[\\s\\S]*for: post"));
    }

    @Test
    @Tag("long")
    void partsAreConnectedByDraggingOrByKeysAndACallIsSetOnItsArrow(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = Whiteboard.inNewInterview(visit).page();
            page.getByText("Your design as text").click();
            page.locator("#drawing").fill("""
                components:
                  web: {kind: service, machines: 2}
                  counts: {kind: cache, machines: 2}
                  links: {kind: database, machines: 2}
                """);
            assertThat(page.locator("[data-component]")).hasCount(3);
            page.getByText("Your design as text").click();

            var board = new Whiteboard(page);
            page.locator("#board").scrollIntoViewIfNeeded();
            board.dragArrow(board.part("web"), Whiteboard.center(board.part("counts")));
            assertThat(page.locator("#editing h2")).hasText("Web calls Counts");
            page.locator("#editing").getByLabel("Answer").selectOption("optional");
            page.getByLabel("Retries").selectOption("1");
            page.getByLabel("Idempotency key").selectOption("true");
            assertThat(page.locator("#board")).containsText("1 retry, key, optional");
            page.getByLabel("Timeout").pressSequentially("5 ms\n");
            assertThat(page.locator("#canvas svg.canvas")).containsText("5 ms, 1 retry, key, optional");
            visit.seeNoBarrier("a call's settings");

            page.locator("[data-component=web]").press("c");
            page.locator("[data-component=links]").press("Enter");
            assertThat(page.locator("#editing h2")).hasText("Web calls Links");
            assertThat(page.locator("[data-arrow]")).hasCount(2);
            visit.button("Call before Counts").click();
            assertThat(page.locator("#editing")).containsText("Web calls Links, then Counts.");
            page.getByLabel("Timeout").pressSequentially("500\n");
            assertThat(page.getByLabel("Timeout")).hasValue("500ms");

            page.locator("[data-arrow='web>counts']").focus();
            assertThat(page.getByLabel("Timeout")).hasValue("5 ms");
            visit.button("Remove arrow").click();
            assertThat(page.locator("[data-arrow]")).hasCount(1);
        }
    }

    @Test
    void theSimulatorAppliesItsOwnAdvice(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/simulator").page();
            page.locator("#as-text > summary").click();
            page.locator("#drawing").fill(page.locator("#drawing").inputValue().replace("machines: 1", "machines: 2"));
            assertThat(page.locator("#cost")).hasText("$2,750 a month");
            visit.button("Run it").click();
            assertThat(page.locator("#result")).hasText("Web can't keep up");
            assertThat(page.locator("#measurements")).containsText("The p99 of requests was");
            visit.button("Find a fix").click();
            assertThat(page.locator("#advice")).containsText("web: 12 servers instead of 8");
            visit.seeNoBarrier("the simulator's advice");
            visit.button("Apply it and run").click();
            assertThat(page.locator("#result")).hasText("Objective met");
        }
    }

    /// Picks a prepared question by the id of its fact.
    static void lookUp(Page page, String fact) {
        assertThat(page.locator("#own-question")).isVisible();
        page.waitForLoadState();
        if (page.locator("#clarify details[open]").count() == 0) {
            page.getByText("Ask about the task").click();
        }
        Locator question = page.locator("#facts li:has([value=" + fact + "]) button");
        question.click();
        assertThat(question).hasCount(0);
    }

    private static void say(Page page, String text) {
        assertThat(page.locator("#own-question")).isVisible();
        page.waitForLoadState();
        page.locator("#own-question").fill(text);
        page.keyboard().press("Enter");
    }

    /// Adds a part that the selected one calls.
    private static void draw(Whiteboard board, String name, long machines) {
        board.press("n").type(name + "\n").saved();
        board.press("e").type(machines + "\n").press("Escape");
        assertThat(board.part(name)).containsText(String.format(Locale.ROOT, "%,d machines", machines));
    }
}
