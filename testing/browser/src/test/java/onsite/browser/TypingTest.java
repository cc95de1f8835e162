package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What was typed last is there again, whatever happened to tabs, clocks, browsers and the server.
@ExtendWith(Stage.class)
final class TypingTest {
    private static final String TEN_YEARS_AHEAD = "2036-01-01T12:00:00Z";

    private static void typeAtTheEnd(Page page, String text) {
        page.locator(".cm-content").click();
        page.keyboard().press("Control+End");
        page.keyboard().type(text);
    }

    private static Locator editor(Page page) {
        return page.locator(".cm-content");
    }

    @Tag("long")
    @Test
    void twoTabsGoOnWithTheSameText(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page first = visit.openProblem("valid-brackets").page();
            Page second = first.context().newPage();
            second.navigate(first.url());
            assertThat(editor(second)).isVisible();

            visit.write("Python", "# typed in the first tab");
            second.getByLabel("Python", new Page.GetByLabelOptions().setExact(true))
                    .check();
            assertThat(editor(second)).containsText("# typed in the first tab");
            typeAtTheEnd(second, "!");
            first.reload();

            assertThat(editor(first)).hasText("# typed in the first tab!");
        }
    }

    @Test
    void aClockThatWasAheadDoesNotBringOldTextBack(Stage stage) {
        try (Visit ahead = stage.visit();
                Visit visit = stage.visit()) {
            ahead.page().clock().setFixedTime(TEN_YEARS_AHEAD);
            ahead.openProblem("climbing-stairs").write("Python", "# from the future");
            assertThat(ahead.page().locator("#saved")).hasText("Saved");

            visit.openProblem("climbing-stairs").write("Python", "# from today");
            assertThat(visit.page().locator("#saved")).hasText("Saved");
            ahead.page().reload();

            assertThat(ahead.editor()).hasText("# from today");
        }
    }

    @Test
    void aConflictIsShownAndBothVersionsCanBeHad(Stage stage) {
        try (Visit here = stage.visit().expectRefusals();
                Visit there = stage.visit()) {
            Page page = here.openProblem("non-adjacent-jobs").page();
            page.context().setOffline(true);
            here.write("Python", "# typed on the train");
            assertThat(page.locator("#saved")).hasText("Not saved");
            assertThat(page.locator("#unsaved")).containsText("This browser keeps what you type");
            there.openProblem("non-adjacent-jobs").write("Python", "# typed at home");
            assertThat(there.page().locator("#saved")).hasText("Saved");

            page.context().setOffline(false);
            assertThat(page.locator("#conflict")).isVisible();
            assertThat(page.locator("#saved")).hasText("Saved");
            assertThat(here.editor()).hasText("# typed on the train");
            here.button("Use the other one").click();
            assertThat(here.editor()).hasText("# typed at home");
            assertThat(page.locator("#conflict")).isHidden();

            here.button("Earlier versions").click();
            Locator version = page.locator("#versions-list details").first();
            assertThat(version).containsText("# typed on the train");
            version.locator("summary").click();
            here.button("Restore this version").click();
            assertThat(here.editor()).hasText("# typed on the train");
            here.button("Undo").click();
            assertThat(here.editor()).hasText("# typed at home");
            page.reload();
            assertThat(here.editor()).hasText("# typed at home");
        }
    }

    @Tag("long")
    @Test
    void codeAsLongAsOnsiteJudgesIsSavedTogetherWithAnEarlierVersion(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.openProblem("reverse-list").page();
            Locator saved = page.locator("#saved");
            String first = "# a \"long\" line\n".repeat(15_000);
            visit.write("Python", first);
            assertThat(saved).hasText("Saved");
            visit.button("Reset").click();
            visit.write("Python", "# another one\n".repeat(18_000));
            assertThat(saved).hasText("Saved");

            visit.button("Earlier versions").click();
            page.locator("#versions-list summary")
                    .filter(new Locator.FilterOptions().setHasText("long"))
                    .click();
            visit.button("Restore this version").click();
            assertThat(saved).hasText("Saved");
            page.waitForFunction(
                    "async (source) => (await (await fetch('/api/v1/drafts/reverse-list/python')).json())"
                            + ".source === source",
                    first);

            visit.write("Python", first + first);
            assertThat(page.locator("#unsaved"))
                    .hasText("Your code isn't saved because it's larger than 256 KB, the most that"
                            + " Onsite saves or judges.");
            visit.button("Reset").click();
            assertThat(saved).hasText("Saved");
            assertThat(page.locator("#unsaved")).isHidden();
        }
    }

    @Tag("long")
    @Test
    void aTapOnATabCountsBeforeTheScriptHasLoaded(Stage stage) {
        try (Visit visit = stage.visit(Look.PHONE)) {
            Page page = visit.open("/problems").page();
            var held = new ArrayList<Route>();
            page.route("**/workbench.js*", held::add);
            page.evaluate("location.assign('/problems/two-sum')");

            page.waitForCondition(() -> !held.isEmpty());
            visit.impatient().shown("Code");
            held.forEach(Route::resume);

            assertThat(visit.editor()).isVisible();
        }
    }

    @Tag("long")
    @Test
    void earlierVersionsFitOnAPhone(Stage stage) {
        try (Visit visit = stage.visit(Look.PHONE)) {
            Page page = visit.openProblem("bit-count").page();
            visit.write("Python", "# a long line".repeat(20));
            visit.button("Reset").click();
            visit.button("Earlier versions").click();

            assertThat(page.locator("#versions-list time").first())
                    .isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1));
        }
    }

    @Test
    void whatIsTypedWhileTheServerIsDownIsSavedWhenItIsBack(Stage stage, @TempDir Path home) {
        Onsite first = Onsite.start(home);
        int port = URI.create(first.address()).getPort();
        try (Visit visit = stage.visit(first).expectRefusals()) {
            Page page = visit.openProblem("two-sum").page();
            visit.write("Python", "# before");
            assertThat(page.locator("#saved")).hasText("Saved");
            first.close();
            typeAtTheEnd(page, " and while it was down");
            assertThat(page.locator("#unsaved")).containsText("isn't responding");

            try (Onsite again = Onsite.start(home, port)) {
                assertThat(page.locator("#saved")).hasText("Saved");
                assertThat(page.locator("#unsaved")).isHidden();
                try (Visit other = stage.visit(again)) {
                    other.open("/problems/two-sum?language=python");
                    assertThat(other.editor()).hasText("# before and while it was down");
                }
            }
        } finally {
            first.close();
        }
    }

    @Test
    void theLastWordsBeforeAReloadOrAnotherPageAreKept(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.openProblem("tree-depth").page();
            visit.write("Python", "# last");
            typeAtTheEnd(page, " words");
            page.reload();
            assertThat(visit.editor()).hasText("# last words");

            typeAtTheEnd(page, " of all");
            visit.open("/problems");
            page.waitForFunction("async () => (await (await fetch('/api/v1/drafts/tree-depth/python')).json())"
                    + ".source === '# last words of all'");
        }
    }

    private static Page beginRound(Visit visit) {
        Page page = visit.open("/interview/two-sum").page();
        visit.button("Start the round").click();
        return page;
    }

    @Tag("long")
    @Test
    void theCodeOfARoundIsThereAfterAReloadThatWasFasterThanItsSave(Stage stage) {
        try (Visit visit = stage.visit().expectRefusals()) {
            Page page = beginRound(visit);
            page.route("**/code?*", route -> {
                if (route.request().method().equals("PUT")) {
                    route.abort();
                } else {
                    route.resume();
                }
            });
            visit.write("Python", "# never sent");
            page.reload();

            assertThat(visit.editor()).hasText("# never sent");

            // An open round would hide this problem's code from the other tests.
            visit.button("End the round").click();
            Locator end = page.locator("#ending form[action$='/end'] button");
            end.click();
            assertThat(page.locator("#ending-unsaved")).containsText("aren't saved");
            end.click();
            assertThat(page.locator("#outcome")).isVisible();
        }
    }

    @Test
    void theCodeOfARoundIsThereWhenTheRoundEndsRightAfterTyping(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = beginRound(visit);
            visit.write("Python", "# half");
            typeAtTheEnd(page, " a solution");
            page.reload();
            assertThat(visit.editor()).hasText("# half a solution");

            typeAtTheEnd(page, ", nearly");
            visit.endRound();

            String code = page.url().replaceAll("[?#].*", "") + "/code?item=0&language=python";
            // Not from inside the page, whose console would report that the code isn't there yet.
            for (int i = 0; i < 200 && !isStored(page, code); i++) {
                page.waitForTimeout(50);
            }
            Assertions.assertThat(isStored(page, code)).isTrue();
        }
    }

    private static boolean isStored(Page page, String code) {
        return page.request().get(code).text().contains("# half a solution, nearly");
    }
}
