package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A beginner watches a lesson's code run, and gets help with their own.
@ExtendWith(Stage.class)
final class WatchTest {
    @Test
    void theTreeOfCallsShowsTheRepeatsOfTheReadersOwnInput(Stage stage, @TempDir Path home) {
        try (Onsite onsite = Onsite.withAllContent(home);
                Visit visit = stage.visit(onsite)) {
            visit.expectRefusals();
            Locator watch = visit.open("/lesson/memoization?all")
                    .page()
                    .locator(".watched-run")
                    .first();
            watch.locator("[data-part=input]").fill("nums = [4, 1");
            watch.getByText("Watch it run").click();
            assertThat(watch.locator("[data-part=notice]")).containsText("]");

            watch.locator("[data-part=input]").fill("nums = [4, 1, 2]");
            watch.getByText("Watch it run").click();
            watch.locator("[data-part=slider]").waitFor();
            watch.locator("[data-part=slider]").press("End");

            assertThat(watch.locator(".call > text:not(.result)"))
                    .hasText(new String[] {"0", "1", "2", "3", "4", "3", "2", "3", "4"});
            assertThat(watch.locator(".call.repeats")).hasCount(4);
            assertThat(watch.locator(".call .result").first()).hasText("→ 6");
            visit.seeNoBarrier("a run in a lesson");
        }
    }

    @Test
    void aRunPlaysAfterThePredictionAboveIt(Stage stage, @TempDir Path home) {
        watchBeforeAndAfterThePredictions(stage, home, List.of("memoization"));
    }

    @Tag("long")
    @Test
    void everyLessonsRunPlaysBeforeAndAfterItsPredictions(Stage stage, @TempDir Path home) throws IOException {
        List<String> lessons = new ArrayList<>();
        try (var files = Files.newDirectoryStream(Path.of("../../content/lessons"), "*.md")) {
            for (Path file : files) {
                if (Files.readAllLines(file).contains("```watch")) {
                    lessons.add(file.getFileName().toString().replace(".md", ""));
                }
            }
        }
        assertThat(lessons).hasSizeGreaterThanOrEqualTo(12);

        watchBeforeAndAfterThePredictions(stage, home, lessons);
    }

    private static void watchBeforeAndAfterThePredictions(Stage stage, Path home, List<String> lessons) {
        try (Onsite onsite = Onsite.withAllContent(home);
                Visit visit = stage.visit(onsite)) {
            for (String lesson : lessons) {
                watchEveryRun(visit.open("/lesson/" + lesson + "?all").page());

                Page page = visit.open("/lesson/" + lesson).page();
                Locator guesses = page.locator("input[name=predicted]");
                for (int left = guesses.count(); left > 0; left--) {
                    guesses.first().fill("1");
                    guesses.first().press("Enter");
                    assertThat(guesses).hasCount(left - 1);
                }
                watchEveryRun(page);
            }
        }
    }

    private static void watchEveryRun(Page page) {
        assertThat(page.locator(".watched-run")).not().hasCount(0);
        for (Locator watch : page.locator(".watched-run").all()) {
            watch.getByText("Watch it run").click();
            assertThat(watch.locator("[data-part=slider]")).isVisible();
        }
    }

    @Test
    void aHintComesAtOnceAndAnUnknownMistakeOpensTheDebugger(Stage stage) {
        try (Visit visit = stage.visit()) {
            visit.expectRefusals();
            Page page = visit.openProblem("two-sum")
                    .write("Python", "class Solution:\n    def two_sum(self, nums, target):\n        return [0, 77]\n")
                    .page();
            page.locator("#submit").click();
            page.locator("#result [data-step]").first().waitFor();
            page.locator("#result").getByText("Get a hint").click();
            assertThat(page.locator("#hint-0")).isVisible();

            for (int hint = 2; hint <= 4; hint++) {
                visit.button("Show hint " + hint).click();
            }
            visit.button("Check my code for a common mistake").click();

            assertThat(page.locator("#step h2")).isVisible();
        }
    }
}
