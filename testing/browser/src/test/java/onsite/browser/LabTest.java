package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A counter that loses a like, and how its author follows the story to a fix.
@ExtendWith(Stage.class)
final class LabTest {

    @Test
    void aStoryIsFollowedAndAFixIsTriedOnIt(Stage stage) throws IOException {
        findAndFix(Look.WIDE, stage);
    }

    @Test
    @Tag("long")
    void soItIsOnAPhone(Stage stage) throws IOException {
        findAndFix(Look.PHONE, stage);
    }

    private static void findAndFix(Look look, Stage stage) throws IOException {
        try (Visit visit = stage.visit(look)) {
            Page page = visit.open("/lab/like-counter?stage=1").page();
            visit.shown("Code").write("Python", version("broken/sends-once.py"));
            visit.submit().seeVerdict("Bug found");
            // A shorter story replaces the first one.
            assertThat(page.locator("#result[data-pending]")).hasCount(0);

            Locator steps = page.locator(".spacetime > ol > li");
            assertThat(steps.last().locator("strong").first()).containsText("returns");
            assertThat(page.locator(".pill.offending")).hasCount(1);
            steps.filter(new Locator.FilterOptions().setHasText("lost")).first().click();
            assertThat(page.locator(".followed .dropped").first()).isAttached();
            assertThat(page.locator(".knowledge .fresh").first()).hasText("1");
            assertThat(page.locator(".journeys")).containsText("lost");
            page.keyboard().press("ArrowDown");
            assertThat(page.locator(".followed .dropped")).hasCount(0);
            visit.seeNoBarrier("a story");

            visit.shown("Code").paste(version("solution/like_counter.py"));
            visit.shown("Result");
            page.getByText("Try your fix on it").click();
            assertThat(visit.verdict()).hasText("No bug in this story");
            page.getByText("Open the story").click();
            assertThat(page.locator("h1")).hasText("Test run for Like counter, stage 1");
            visit.seeNoBarrier("the page of a story");
            page.getByText("Try your code on it").click();
            assertThat(page.locator("#submit")).isAttached();
            // Until the script has started the replay, the page shows the last run's verdict.
            assertThat(page).not().hasURL(Pattern.compile("replay="));
            visit.seeVerdict("No bug in this story");

            visit.submit().seeVerdict("Accepted");
            visit.seeNoBarrier("a passed stage");
            page.getByText("Compare solutions").click();
            assertThat(page.locator("#solution-text")).containsText("Close, but broken");
            visit.seeNoBarrier("solutions");
            visit.shown("Result");
            page.getByText("Start stage 2").click();
            assertThat(page.locator("#stages [aria-current]")).hasText("Stage 2");
            assertThat(visit.shown("Code").editor()).containsText("def gossip");
        }
    }

    private static String version(String file) throws IOException {
        return Files.readString(
                Onsite.content().resolve("labs/like-counter/stage-1").resolve(file));
    }
}
