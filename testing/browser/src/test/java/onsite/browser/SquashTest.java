package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Keyboard;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A report that shows no payments, and how a candidate finds out why.
@ExtendWith(Stage.class)
final class SquashTest {
    private static final String PAGE = "/squash/bank-import";
    private static final int TABS_MAX = 60;

    private static void pressWithKeys(Page page, Locator button) {
        for (int i = 0; i < TABS_MAX && !isFocused(button); i++) {
            page.keyboard().press("Escape");
            page.keyboard().press("Tab");
        }
        assertThat(button).isFocused();
        page.keyboard().press("Enter");
    }

    private static boolean isFocused(Locator element) {
        return Boolean.TRUE.equals(element.evaluate("it => it === document.activeElement"));
    }

    @Test
    void aBugIsReproducedFoundAndFixedByKeyboard(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open(PAGE).page();
            Keyboard keys = page.keyboard();
            assertThat(visit.editor()).containsText("Imports bank statements");

            keys.press("Alt+3");
            keys.press("Shift+Tab");
            keys.press("ArrowRight");
            pressWithKeys(page, page.locator("#input"));
            keys.press("Control+a");
            keys.insertText("import\nT1;2025-03-01;-5.00;Bus\nend\nlist month=2025-03");
            pressWithKeys(page, visit.button("Save as a test"));
            keys.insertText("imported 1, skipped 0\n1 payments, total -5.00\n  2025-03-01     -5.00 Bus (other)");
            keys.press("Alt+3");
            keys.press("Control+Enter");
            visit.seeVerdict("Wrong Answer");
            assertThat(page.locator("#result details[open]")).containsText("ends too early");
            visit.seeNoBarrier("a test that fails");

            keys.press("Control+Shift+F");
            keys.type("RETURN PAYMENTS");
            assertThat(page.locator("#search-found li")).hasText("filters.py:13 return payments");
            visit.seeNoBarrier("a search");
            keys.press("Enter");
            keys.press("Shift+End");
            keys.insertText("return list(payments)");
            assertThat(page.locator("#search-count")).hasText("No matches");
            keys.press("Control+Enter");
            assertThat(visit.verdict()).hasText("Your tests pass");

            page.reload();
            assertThat(page.locator("#files .changed")).hasText(new String[] {"filters.py", "tests.txt"});
            visit.submit();
            assertThat(visit.verdict()).hasText("Accepted");
            pressWithKeys(page, page.getByText("Compare solutions"));
            assertThat(page.locator("#solution-text")).containsText("Close, but wrong");
            visit.tab("Changes").press("Enter");
            assertThat(page.locator("#panel-changes .added").first()).containsText("list(payments)");
            visit.seeNoBarrier("the solution, and the changes");

            visit.button("Reset").press("Enter");
            assertThat(page.locator("#files .changed")).hasText("tests.txt");
        }
    }

    @Test
    @Tag("long")
    void aPhoneShowsEveryFileAndFindsLines(Stage stage) {
        try (Visit visit = stage.visit(Look.PHONE)) {
            Page page = visit.open(PAGE).page();
            visit.seeNoBarrier("the report");
            visit.shown("Result").tab("Search").click();
            page.locator("#search-files").fill("def totals(");
            page.locator("#search-found button").click();

            assertThat(visit.tab("reports.py")).hasAttribute("aria-selected", "true");
            assertThat(visit.tab("tests.txt")).isInViewport();
            visit.seeNoBarrier("the files");
        }
    }
}
