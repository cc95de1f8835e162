package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.SelectOption;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The list says by its address what it shows.
@ExtendWith(Stage.class)
final class ListTest {

    @Test
    void filtersAreInTheAddressAndSurviveAReload(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/problems").page();
            page.locator(".filter > summary").click();
            page.getByLabel("Topic").selectOption(new SelectOption().setValue("union-find"));
            Locator results = page.locator("#results");
            assertThat(results).not().containsText("Two Sum");
            assertThat(results).containsText("Redundant Connection");
            assertThat(page).hasURL(Pattern.compile("topic=union-find"));
            page.reload();
            assertThat(results).not().containsText("Two Sum");
            assertThat(results).containsText("Redundant Connection");
            assertThat(page.getByLabel("Topic")).hasValue("union-find");
            page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Clear filters"))
                    .click();
            assertThat(page).hasURL(Pattern.compile("/problems$"));
        }
    }

    @Test
    void aChapterOpensByKeyboardAndBeginsWithTheEasiest(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/problems").page();
            Locator chapter = page.locator("#dynamic-programming");
            if (chapter.getAttribute("open") == null) {
                chapter.locator("summary").press("Enter");
            }
            assertThat(chapter.locator("li").first()).isVisible();
            assertThat(chapter.locator("li").first()).containsText("Easy");
            assertThat(chapter.locator("li").last()).containsText("Hard");
        }
    }

    @Tag("long")
    @Test
    void practiceRemembersTheMinutes(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/practice?minutes=60").page();
            page.locator("[name=minutes][value='10']").check();
            assertThat(page).hasURL(Pattern.compile("minutes=10$"));
            assertThat(page.locator(".next .eyebrow")).containsText(Pattern.compile("\\b(10|\\d) min"));

            visit.open("/practice");
            assertThat(page.locator("[name=minutes][value='10']")).isChecked();
        }
    }

    @Tag("long")
    @Test
    void nothingFoundIsSaid(Stage stage) {
        try (Visit visit = stage.visit()) {
            visit.open("/search?q=zzzz");
            assertThat(visit.page().locator("#results")).containsText("No results for “zzzz”");
            visit.open("/problems?topic=zzzz&difficulty=easy");
            assertThat(visit.page().locator("#results")).containsText("No matches");
        }
    }

    @Tag("long")
    @Test
    void aWrongAddressLeadsBack(Stage stage) {
        try (Visit visit = stage.visit().expectRefusals()) {
            Page page = visit.open("/problems/no-such-problem").page();
            assertThat(page.locator("h1")).hasText("No such problem");
            page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Find an exercise"))
                    .click();
            assertThat(page.locator("h1")).hasText("Practice");
        }
    }

    @Tag("long")
    @Test
    void aNoteAndAStarAreSavedBesideTheEditorAndAListIsImported(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.openProblem("gas-station").page();
            page.getByText("Add a note").click();
            page.getByLabel("Your note, in Markdown").pressSequentially("Check the **total** first");
            visit.button("Star").click();
            assertThat(visit.button("Star")).hasAttribute("aria-pressed", "true");
            visit.button("Save note").click();
            assertThat(page.locator("#own-note strong")).hasText("total");
            visit.seeNoBarrier("a note");

            visit.open("/lists").page().getByText("Add a list").click();
            byte[] table = "ID\tTitle\r\n1\tTwo Sum\r\n".getBytes(StandardCharsets.UTF_16);
            page.getByLabel("Or import a file").setInputFiles(new FilePayload("Recruiter.txt", "text/plain", table));
            assertThat(page.getByLabel("Name")).hasValue("Recruiter");
            visit.seeNoBarrier("lists and notes");
            visit.button("Save list").click();
            assertThat(page.locator("h1")).hasText("Recruiter");
            assertThat(page.locator(".tasks")).containsText("Two Sum");
            visit.seeNoBarrier("a list");
        }
    }

    @Tag("long")
    @Test
    void aLargeFileLeavesNoDraftAndItsProblemsCanBeTickedOnAPhone(Stage stage) {
        String file = IntStream.rangeClosed(1, 3_000)
                .mapToObj(
                        "Puzzle %1$d,Hard,https://leetcode.com/problems/one-of-many-puzzles-with-a-rather-long-link-%1$d"
                                ::formatted)
                .collect(Collectors.joining("\n", "Title,Difficulty,Link\n", ""));
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/lists").page();
            page.setViewportSize(390, 844);
            page.getByLabel("Or import a file")
                    .setInputFiles(new FilePayload("Puzzles.csv", "text/csv", file.getBytes(StandardCharsets.UTF_8)));
            assertThat(page.getByLabel("Name")).hasValue("Puzzles");
            page.locator("#list-form").evaluate("form => form.closest('details').open = true");
            visit.button("Save list").click();
            page.locator("#ordered button").first().click();
            assertThat(page.locator("main header")).containsText("1 of 3000 solved");
            visit.seeNoBarrier("a list with ticks");

            visit.open("/lists");
            assertThat(page.locator("#list-text")).hasValue("");
            visit.open("/problems?difficulty=easy");
            assertThat(page.getByLabel("Topic")).isHidden();
        }
    }
}
