package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Everything can be done without a mouse, and what was chosen is remembered.
@ExtendWith(Stage.class)
final class KeyboardTest {

    @Tag("long")
    @Test
    void questionMarkShowsTheKeys(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/problems").page();
            page.keyboard().press("?");
            assertThat(page.locator("dialog#keys")).isVisible();
            page.keyboard().press("Escape");
            assertThat(page.locator("dialog#keys")).isHidden();
        }
    }

    @Tag("long")
    @Test
    void theFirstTabStopSkipsToTheContent(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/problems").page();
            page.keyboard().press("Tab");
            assertThat(page.locator(".skip")).isFocused();
            page.keyboard().press("Enter");
            assertThat(page.locator("main")).isFocused();
        }
    }

    @Test
    void theEditorIsNoTrap(Stage stage) {
        try (Visit visit = stage.visit()) {
            visit.openProblem("two-sum").editor().click();
            visit.page().keyboard().press("Escape");
            visit.page().keyboard().press("Tab");
            assertThat(visit.editor()).not().isFocused();
        }
    }

    @Tag("long")
    @Test
    void tabsMoveWithArrows(Stage stage) {
        try (Visit visit = stage.visit()) {
            visit.openProblem("two-sum");
            visit.tab("Problem").last().focus();
            visit.page().keyboard().press("ArrowRight");
            assertThat(visit.tab("Interview")).isFocused();
            assertThat(visit.page().locator("#panel-interview")).isVisible();
        }
    }

    @Tag("long")
    @Test
    void aPaneKeepsTheSizeItWasGiven(Stage stage) {
        try (Visit visit = stage.visit()) {
            visit.openProblem("two-sum");
            Locator splitter = visit.page().locator(".splitter.upright");
            splitter.focus();
            visit.page().keyboard().press("ArrowRight");
            visit.page().keyboard().press("ArrowRight");
            assertThat(splitter).hasAttribute("aria-valuenow", "40");
            visit.page().reload();
            assertThat(splitter).hasAttribute("aria-valuenow", "40");
        }
    }

    @Tag("long")
    @Test
    void theThemeIsRemembered(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/problems").page();
            visit.button("Switch to the dark theme").click();
            Locator root = page.locator("html");
            assertThat(root).hasAttribute("data-theme", "dark");
            assertThat(page.locator("body")).hasCSS("color", Pattern.compile("rgb\\(231, 233, 236\\)"));
            visit.open("/submissions");
            assertThat(root).hasAttribute("data-theme", "dark");
        }
    }

    @Tag("long")
    @Test
    void tabLeavesTheEditorLongAfterEscape(Stage stage) {
        try (Visit visit = stage.visit()) {
            visit.openProblem("two-sum").editor().click();
            Page page = visit.page();
            page.keyboard().press("Escape");
            page.evaluate("() => { const now = Date.now; Date.now = () => now() + 60000; }");
            page.keyboard().press("Tab");
            assertThat(visit.editor()).not().isFocused();

            visit.editor().focus();
            page.keyboard().press("Tab");
            assertThat(visit.editor()).isFocused();
        }
    }

    @Tag("long")
    @Test
    void tabLeavesTheEditorAfterEscapeClosedTheCompletions(Stage stage) {
        try (Visit visit = stage.visit()) {
            visit.openProblem("subsets").write("Python", "pri");
            Page page = visit.page();
            page.keyboard().press("Control+Space");
            assertThat(page.locator(".cm-tooltip-autocomplete")).isVisible();
            page.keyboard().press("Escape");
            page.keyboard().press("Tab");
            assertThat(visit.editor()).not().isFocused();
        }
    }

    @Tag("long")
    @Test
    void aCardSaysItsQuestionAndThenItsAnswer(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/review").page();
            Locator focused = page.locator(":focus");
            assertThat(focused).hasAccessibleDescription(start(page.locator("#question")));
            page.keyboard().press("Space");
            assertThat(focused).hasText("Answer");
            assertThat(focused).hasAccessibleDescription(start(page.locator("#answer")));
            assertThat(page.locator(".grades button").last()).hasAttribute("aria-keyshortcuts", "4");

            visit.open("/review?card=" + Onsite.printingCard());
            page.locator("#typed").fill("surely not this");
            page.keyboard().press("Control+Enter");
            assertThat(focused).hasText("Not quite");
            visit.seeNoBarrier("a typed card");
        }
    }

    private static Pattern start(Locator text) {
        return Pattern.compile("^" + text.innerText().strip().replaceFirst("(?s)\\W.*", "") + ".+");
    }

    @Tag("long")
    @Test
    void aRatingIsConfirmedWhereTheKeyboardIs(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/questions/made-a-mistake").page();
            page.getByLabel("Minutes spent").fill("20");
            page.locator(".grades button").nth(2).press("Enter");
            assertThat(page.locator("#state")).isFocused();
            visit.button("Undo").click();
            assertThat(page.locator("#state")).hasCount(0);
        }
    }

    @Tag("long")
    @Test
    void aFailureIsAnnouncedWithItsInput(Stage stage) {
        try (Visit visit = stage.visit()) {
            visit.openProblem("gas-station")
                    .write("Python", Onsite.submission("gas-station", "wrong_answer", "py"))
                    .submit()
                    .seeVerdict("Wrong Answer");
            assertThat(visit.page().locator("#said"))
                    .hasText(Pattern.compile("Input: gas = [^:]+ Expected: .+ Yours: "));
        }
    }

    @Tag("long")
    @Test
    void anOldErrorIsNotShownBesideTheStartingCode(Stage stage) {
        try (Visit visit = stage.visit()) {
            visit.openProblem("merge-intervals")
                    .write("Python", "x = 1\nclass (:\n")
                    .submit()
                    .seeVerdict("Compile Error");
            Page page = visit.page();
            assertThat(page.locator("#said")).containsText("Line 2: ");

            visit.paste("x = 2\n");
            page.reload();
            assertThat(page.locator("#result")).containsText("changed the code since");

            visit.button("Reset").click();
            page.reload();
            assertThat(page.locator("#result")).containsText("Run the samples with");
            assertThat(visit.verdict()).hasCount(0);
        }
    }

    @Test
    void onAMacControlGoesToAPaneBecauseOptionTypesACharacter(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.page();
            page.addInitScript("Object.defineProperty(navigator, 'platform', { value: 'MacIntel' })");
            visit.openProblem("two-sum").editor().click();
            assertThat(page.locator("#keys kbd[data-mac]")).hasText("Control");

            visit.editor().dispatchEvent("keydown", Map.of("key", "#", "code", "Digit3", "altKey", true));
            assertThat(visit.editor()).isFocused();
            page.keyboard().press("Control+1");
            assertThat(page.locator("#panel-statement")).isFocused();
            page.keyboard().press("Control+2");
            assertThat(visit.editor()).isFocused();
        }
    }

    @Test
    void aFrenchKeyboardGoesToAPaneWithoutShift(Stage stage) {
        try (Visit visit = stage.visit()) {
            visit.openProblem("two-sum")
                    .editor()
                    .dispatchEvent("keydown", Map.of("key", "&", "code", "Digit1", "altKey", true));
            assertThat(visit.page().locator("#panel-statement")).isFocused();
        }
    }
}
