package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import onsite.app.platform.report.ExamplePictures;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.ProblemPackage;
import onsite.exercise.Example;
import onsite.exercise.Problem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Pictures of examples and failing inputs, and stepping through an editorial's code.
@ExtendWith(Stage.class)
final class PicturesTest {
    private static final Path CONTENT = Path.of("../../content");
    private static final String WRONG = "class Solution:\n    def reverse_list(self, head):\n        return head\n";

    /// Draws as on a phone. Returns each figure's text for screen readers, or says what's wrong with it.
    private static final String DRAW = """
            async (json) => {
              const { drawPictures } = await import(new URL("pictures/pictures.js", document.querySelector("link[rel=stylesheet]").href));
              const { input, figures } = JSON.parse(json);
              return figures.map((figure) => {
                const panel = drawPictures({ input, figures: [figure] }, 326);
                if (!panel) return /\\w/.test(JSON.stringify(figure.value)) ? "not drawn" : "empty";
                return /NaN|undefined|Infinity/.test(panel.innerHTML) ? "broken" : panel.querySelector("[aria-label]").ariaLabel;
              }).join(" ");
            }""";

    private static String spoken(Page page, String slug, String input) {
        Problem problem = ProblemPackage.read(CONTENT.resolve("problems/" + slug))
                .problem()
                .orElseThrow();
        return (String) requireNonNull(page.evaluate(DRAW, ExamplePictures.ofInput(problem, input)));
    }

    private static void openSolution(Visit visit) {
        visit.tab("Solution").click();
        assertThat(visit.page().locator("[data-step-solution]")).hasCount(0);
        visit.button("Show the solution").click();
    }

    @Test
    void anExampleIsDrawnAndTheSolutionIsSteppedThroughWithoutTouchingTheDraft(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.openProblem("linked-list-cycle")
                    .write("Python", "# mine")
                    .page();
            assertThat(page.locator(".example svg").first())
                    .hasAccessibleName("Linked list with a cycle. 7, 2, 9, 5, 4, then back to 2 (index 1).");
            openSolution(visit);
            Locator best = page.locator("#solution-text > .codes").first();
            best.locator("input[value=python]").first().check();
            best.locator("[data-step-solution]:visible").click();
            assertThat(page.locator("#step-solution [data-mark]")).isVisible();
            page.locator("#step-examples").getByText("Example 2").click();
            assertThat(page.locator("#step .given")).containsText("[5,5,5]");
            page.keyboard().press("End");
            assertThat(page.locator("#step .outcome pre")).hasText(new String[] {"false", "false"});
            visit.button("Edit my code").click();
            assertThat(page.locator("#editor .cm-content")).isFocused();
            assertThat(page.locator("#editor .cm-content")).hasText("# mine");
        }
    }

    @Test
    void picturesFollowTheirDeclarationAndLoadOnlyWhereNeeded(Stage stage) {
        try (Visit visit = stage.visit()) {
            List<String> requests = new ArrayList<>();
            visit.page().onRequest(request -> requests.add(request.url()));
            Page page = visit.openProblem("two-sum").page();
            assertThat(requests).noneMatch(url -> url.contains("picture"));
            assertThat(spoken(page, "course-order", "[3,[[0,1]]]"))
                    .isEqualTo("Directed graph. Nodes: 0, 1, 2. Edges: 1 to 0.");
            assertThat(spoken(page, "connecting-cities-with-minimum-cost", "[2,[[1,2,0]]]"))
                    .isEqualTo("Undirected graph. Nodes: 1, 2. Edges: 1 and 2, labeled 0.");
            assertThat(spoken(page, "meeting-rooms", "[[[1,2],[2,3]]]"))
                    .isEqualTo("Half-open intervals. 1 to 2, 2 to 3.");
            assertThat(spoken(page, "course-order", "[2000,[[0,1]]]")).isEqualTo("not drawn");
            assertThat(spoken(page, "course-order", "[2,[[0,5]]]")).isEqualTo("not drawn");
            assertThat(spoken(page, "merge-intervals", "[[[3,1]]]")).isEqualTo("not drawn");
        }
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(Look.class)
    void theSmallestFailingInputIsDrawnWithBothAnswers(Look look, Stage stage) {
        try (Visit visit = stage.visit(look)) {
            Page page = visit.openProblem("reverse-list")
                    .write("Python", WRONG)
                    .submit()
                    .page();
            assertThat(page.locator("#evidence > section:has(#smallest-input) figcaption"))
                    .hasText(new String[] {"head", "Expected", "Yours"});
            visit.seeNoBarrier("a drawn result");
        }
    }

    @Tag("long")
    @Test
    void aMockRoundHasPicturesButNoSolutionToStepThrough(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.openProblem("grid-islands").page();
            openSolution(visit);
            assertThat(page.locator("[data-step-solution]").first()).isAttached();
            visit.open("/interview/grid-islands").button("Start the round").click();
            assertThat(page.locator(".example td.shaded").first()).isVisible();
            assertThat(page.locator("[data-step-solution]")).hasCount(0);
            visit.seeNoBarrier("a drawn example");
            visit.endRound();
        }
    }

    @Tag("long")
    @Test
    void everyExampleOfEveryProblemIsDrawn(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/problems").page();
            List<String> texts = new ArrayList<>();
            for (Problem problem : ProblemCatalog.read(CONTENT).problems().values()) {
                for (Example example : problem.examples()) {
                    if (!problem.pictures().isEmpty()) {
                        texts.add(problem.slug() + " " + example.input() + ": "
                                + page.evaluate(DRAW, ExamplePictures.ofExample(problem, example)));
                    }
                }
            }
            assertThat(texts).hasSizeGreaterThan(300);
            assertThat(texts)
                    .filteredOn(text -> text.contains("not drawn") || text.contains("broken"))
                    .isEmpty();
        }
    }
}
