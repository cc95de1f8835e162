package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The editor with Vim keys. These tests fail in a build without them: run `scripts/vim.sh`.
@ExtendWith(Stage.class)
final class VimKeysTest {
    private static void setVimKeys(Visit visit, boolean on) {
        assertThat(visit.editor()).isVisible();
        visit.button("Editor settings").click();
        Locator setting = visit.page().getByLabel("Vim keys");
        assertThat(setting.isEnabled())
                .as("scripts/vim.sh has added the Vim keys to the build")
                .isTrue();
        setting.setChecked(on);
        setting.press("Escape");
        assertThat(status(visit)).hasCount(on ? 1 : 0);
        visit.editor().focus();
    }

    private static Locator status(Visit visit) {
        return visit.page().locator(".cm-vim-panel");
    }

    private static List<String> lines(Visit visit) {
        return visit.editor().locator(".cm-line").allTextContents();
    }

    /// Presses Escape after each.
    private static void type(Visit visit, String... commands) {
        for (String command : commands) {
            visit.page().keyboard().type(command);
            visit.page().keyboard().press("Escape");
        }
    }

    @Test
    void aSolutionIsTypedWithVimCommandsAndTheKeyboardLeavesTheEditor(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.openProblem("climbing-stairs")
                    .write("Python", "old\ntext")
                    .page();
            setVimKeys(visit, true);

            type(visit, "ggdGiclass Solution:", "odef climbStairs(self, n):", "oa = 1", "yyprb");
            type(visit, "ofor _ in range(n): a, b = b, a - b", "F-r+", "oreturn wrong", "bcwa", "ddu");
            // Indents by hand: on a busy computer, the parser that auto-indent needs lags behind the keys.
            type(visit, ":%s/^ +//\n", "2G>G", "3G>G", ":w\n");
            page.keyboard().press("Control+Enter");
            assertThat(visit.verdict()).isVisible();
            visit.submit().seeVerdict("Accepted");

            visit.editor().press("i");
            assertThat(status(visit)).containsText("INSERT");
            page.keyboard().press("Escape");
            page.keyboard().press("Tab");
            assertThat(visit.button("Earlier versions")).isFocused();
        }
    }

    @Tag("long")
    @Test
    void oneEscapeClosesTheSuggestionsAndEndsInsertMode(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.openProblem("tree-depth")
                    .write("Python", "qwerty = 1")
                    .page();
            Locator suggestions = page.locator(".cm-tooltip-autocomplete");
            setVimKeys(visit, true);
            page.keyboard().type("oqwer");
            assertThat(suggestions).isVisible();

            page.keyboard().press("Escape");
            assertThat(suggestions).isHidden();
            assertThat(status(visit)).containsText("NORMAL");
            page.keyboard().press("x");
            page.keyboard().press("Tab");
            assertThat(lines(visit)).containsExactly("qwerty = 1", "qwe");
            visit.seeNoBarrier("the editor with Vim keys");
            assertThat(suggestions).isHidden();

            type(visit, "ccf(a[1]);", "k.");
            assertThat(lines(visit)).containsExactly("f(a[1]);", "f(a[1]);");

            type(visit, ":");
            page.keyboard().press("Tab");
            assertThat(visit.button("Earlier versions")).isFocused();
        }
    }

    @Tag("long")
    @Test
    void theyLoadOnceTurnedOnAndThenWorkInEveryEditor(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.page();
            List<String> requests = new ArrayList<>();
            page.onRequest(request -> requests.add(request.url()));
            visit.openProblem("tree-depth");
            assertThat(requests).noneMatch(url -> url.contains("/vim"));
            setVimKeys(visit, true);
            for (String language : List.of("go", "cpp", "go")) {
                page.locator("#languages input[value=" + language + "]").check();
                editAndUndo(visit);
            }

            visit.open("/squash/bank-import").tab("filters.py").click();
            editAndUndo(visit);
            visit.open("/interview/single-number").button("Start the round").click();
            editAndUndo(visit);

            setVimKeys(visit, false);
            page.keyboard().type("jjj");
            assertThat(visit.editor()).containsText("jjj");
            visit.endRound();
        }
    }

    private static void editAndUndo(Visit visit) {
        assertThat(status(visit)).containsText("NORMAL");
        visit.editor().focus();
        type(visit, "ggdG");
        assertThat(lines(visit)).containsExactly("");
        type(visit, "u");
        assertThat(String.join("", lines(visit))).isNotBlank();
    }

    @Tag("long")
    @Test
    void aBuildWithoutThemSaysHowToGetThem(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.openProblem("tree-depth").page();
            setVimKeys(visit, true);
            page.route(Pattern.compile("/problems/tree-depth"), route -> {
                APIResponse response = route.fetch();
                String withoutVim = response.text().replaceAll("\"@replit/[^,]*,", "");
                route.fulfill(new Route.FulfillOptions().setResponse(response).setBody(withoutVim));
            });

            visit.openProblem("tree-depth").button("Editor settings").click();

            assertThat(page.getByLabel("Vim keys")).isDisabled();
            assertThat(page.getByText("scripts/vim.sh")).isVisible();
            assertThat(status(visit)).hasCount(0);
        }
    }
}
