package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A task with levels, from starting the clock to the debrief.
@ExtendWith(Stage.class)
final class LevelsTest {
    private static final Path SUBMISSIONS = Onsite.content().resolve("levels/stockroom/submissions");

    @Test
    void fourLevelsArePassedAgainstTheClock(Stage stage) throws IOException {
        String wrong = Files.readString(SUBMISSIONS.resolve("wrong_answer/level_2_reverses_ties.py"));
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/levels/stockroom").page();
            visit.button("Start the clock").click();
            assertThat(page.locator("#session-head .clock")).containsText("left");
            assertThat(page.locator("#session-head .time")).not().hasText("90:00");

            visit.write("Python", wrong).submit().seeVerdict("Accepted");
            page.getByText("Start level 2").click();
            assertThat(page.locator("#asks")).hasText("Best sellers");
            assertThat(visit.editor()).containsText("Sorting in reverse");
            visit.submit().seeVerdict("Wrong Answer");
            assertThat(page.locator("#wrong-call")).containsText("bestSellers(");
            visit.seeNoBarrier("a failing sequence");

            visit.paste(Files.readString(SUBMISSIONS.resolve("accepted/solution.py")));
            for (int level = 3; level <= 4; level++) {
                visit.submit().seeVerdict("Accepted");
                page.getByText("Start level " + level).click();
                assertThat(page.locator("#stages [aria-current]")).hasText("Level " + level);
                assertThat(visit.editor()).isVisible(); // until then, no shortcut works
            }
            visit.submit().seeVerdict("Accepted");
            page.locator("#result").getByText("End the round").click();

            assertThat(page.locator("#outcome")).hasText("You passed all 4 levels.");
            assertThat(page.locator("#standing")).hasText("That's a strong yes.");
            visit.seeNoBarrier("the debrief");
        }
    }
}
