package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.SelectOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Finding what to practice next: the roadmap, the comparison of approaches, search, chance, and
/// what companies are said to ask.
@ExtendWith(Stage.class)
final class CatalogPagesTest {
    private static final Pattern OF = Pattern.compile("(\\d+) of (\\d+)");

    private static int number(Locator locator, int group) {
        Matcher matcher = OF.matcher(locator.textContent());
        assertThat(matcher.find()).isTrue();
        return Integer.parseInt(matcher.group(group));
    }

    private static List<String> hrefs(Page page) {
        return page.locator("#results li a").all().stream()
                .map(link -> link.getAttribute("href"))
                .toList();
    }

    @Tag("long")
    @Test
    void roadmapShowsWhatWasSolved(Stage stage) {
        try (Visit visit = stage.visit()) {
            visit.openProblem("valid-brackets")
                    .write("Python", Onsite.submission("valid-brackets", "accepted", "py"))
                    .submit()
                    .seeVerdict("Accepted");
            Page page = visit.open("/problems").page();
            page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Your topics"))
                    .click();
            Locator row = page.locator(".tasks a[href*='roadmap=stacks']");
            assertThat(row).hasAttribute("aria-label", Pattern.compile("Started|Done"));
            int solved = number(row, 1);
            int total = number(row, 2);
            assertThat(solved).isPositive();
            page.getByText("How topics build on each other").click();
            Locator node = page.locator(".roadmap a[href*='roadmap=stacks']");
            assertThat(node)
                    .hasAttribute(
                            "aria-label",
                            Pattern.compile("Stacks & queues: " + solved + " of " + total + " solved, .+"));
            node.focus();
            page.keyboard().press("Enter");
            assertThat(page).hasURL(Pattern.compile("roadmap=stacks"));
            assertThat(page.locator("#results li")).hasCount(total);
            assertThat(page.locator("#results")).containsText("Valid Parentheses");
        }
    }

    @Tag("long")
    @Test
    void categoriesStandBesideTheGuidesNumbers(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/roadmap").page();
            page.getByText("By category and difficulty").click();
            Locator row =
                    page.locator(".sides tbody tr").filter(new Locator.FilterOptions().setHasText("Linked lists"));
            assertThat(row.locator("td").nth(2)).hasText("20");
            row.getByRole(AriaRole.LINK).click();
            assertThat(page).hasURL(Pattern.compile("category=linked-lists"));
        }
    }

    @Test
    void wordOfAStatementIsFoundAndShown(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/search").page();
            page.keyboard().press("/");
            page.keyboard().type("holding");
            Locator row = page.locator("#results li").filter(new Locator.FilterOptions().setHasText("Add Two Numbers"));
            assertThat(row.locator("small mark")).hasText("holding");
            page.reload();
            assertThat(row.locator("small mark")).hasText("holding");
        }
    }

    @Tag("long")
    @Test
    void nameComesBeforeStatement(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/search?q=distance").page();
            Locator problems = page.locator("#results li:has(a[href^='/problems/'])");
            assertThat(problems.first().locator(".name mark"))
                    .hasText(Pattern.compile("distance", Pattern.CASE_INSENSITIVE));
            List<Boolean> inStatement = problems.all().stream()
                    .map(row -> row.locator(".name mark").count() == 0)
                    .toList();
            assertThat(inStatement).isSorted().contains(true, false);
        }
    }

    @Test
    void randomProblemIsOneThatTheFilterShows(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/problems").page();
            page.locator(".filter > summary").click();
            page.getByLabel("Topic").selectOption(new SelectOption().setValue("shortest-path"));
            assertThat(page.locator("#results")).not().containsText("Two Sum");
            List<String> shown = hrefs(page);
            page.locator("#count").click();
            page.keyboard().press("r");
            page.waitForURL(Pattern.compile("/problems/[a-z0-9-]+$"));
            assertThat(shown).contains(path(page));

            visit.open("/problems?topic=shortest-path&difficulty=medium");
            shown = hrefs(page);
            page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Random problem"))
                    .click();
            page.waitForURL(Pattern.compile("/problems/[a-z0-9-]+$"));
            assertThat(shown).contains(path(page));
        }
    }

    @Tag("long")
    @Test
    void keyForARandomProblemIsOnlyALetterWhileTyping(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/problems").page();
            page.keyboard().press("/");
            page.keyboard().type("rr\n");
            assertThat(page).hasURL(Pattern.compile("q=rr$"));
            assertThat(page.locator("#search")).hasValue("rr");
        }
    }

    private static String path(Page page) {
        return page.url().replaceFirst("^http://[^/]+", "");
    }

    @Tag("long")
    @Test
    void aCompanyWithoutReportsShowsItsTypicalProblems(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/problems").page();
            page.locator(".filter > summary").click();
            page.getByLabel("Company").selectOption(new SelectOption().setValue("meta"));
            Locator results = page.locator("#results");
            assertThat(results).containsText("These problems are our own picks.");
            assertThat(results).containsText("Merge Intervals");
            assertThat(results).not().containsText("Redundant Connection");
            assertThat(page).hasURL(Pattern.compile("company=meta"));
            visit.open("/problems/redundant-connection");
            Locator companies = page.locator("#related");
            companies.locator("summary").click();
            assertThat(companies).containsText("May come up at");
            companies
                    .getByRole(AriaRole.LINK, new Locator.GetByRoleOptions().setName("Amazon"))
                    .click();
            assertThat(page).hasURL(Pattern.compile("company=amazon"));
        }
    }

    @Tag("long")
    @Test
    void approachesOfUnsolvedProblemsAreFolded(Stage stage) {
        try (Visit visit = stage.visit()) {
            visit.openProblem("power-of-two")
                    .write("Python", Onsite.submission("power-of-two", "accepted", "py"))
                    .submit()
                    .seeVerdict("Accepted");
            Page page = visit.open("/approaches").page();
            page.getByText("By topic").click();
            page.getByRole(
                            AriaRole.LINK,
                            new Page.GetByRoleOptions().setName("bits").setExact(true))
                    .click();
            assertThat(page.locator(".lead")).containsText("gives the best approach away");
            assertThat(page.locator("#power-of-two table")).isVisible();
            page.getByText("Not solved yet").click();
            Locator unsolved = page.locator("#exam-seating");
            assertThat(unsolved.locator("table")).isHidden();
            unsolved.locator("summary").focus();
            page.keyboard().press("Enter");
            assertThat(unsolved.locator("table")).isVisible();
        }
    }
}
