package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A class that loses an update, and how its author finds out why.
@ExtendWith(Stage.class)
final class ThreadsTest {

    @Test
    void aRaceIsShownThreadByThreadAndFixed(Stage stage) throws IOException {
        findAndFix(Look.WIDE, stage);
    }

    @Test
    @Tag("long")
    void soItIsOnAPhone(Stage stage) throws IOException {
        findAndFix(Look.PHONE, stage);
    }

    private static void findAndFix(Look look, Stage stage) throws IOException {
        try (Visit visit = stage.visit(look)) {
            Page page = visit.open("/kata/hit-counter").page();
            visit.seeNoBarrier("a kata");
            visit.shown("Code").paste(version("broken/get-then-set.java"));
            visit.submit().seeVerdict("Lost update");

            Locator rows = page.locator(".threads tbody tr");
            assertThat(page.locator(".threads thead th")).containsText(new String[] {"T1", "T2", "hits"});
            assertThat(rows.nth(0).locator("td").first()).containsText("reads 0");
            assertThat(rows.nth(1).locator("td").first()).hasText("still has 0");
            assertThat(rows.nth(2).locator("td").first()).containsText("writes 1");
            assertThat(rows.last()).containsText("returns 1 instead of 2");
            assertThat(page.locator(".cm-lintRange-error")).hasCount(2);
            visit.seeNoBarrier("a race");
            visit.shown("Code").paste(version("correct/synchronized.java"));
            visit.submit().seeVerdict("Thread-safe");
            visit.seeNoBarrier("a solved kata");
            page.getByText("Compare solutions").click();
            assertThat(page.locator("#solution-text")).containsText("Close, but broken");
            visit.seeNoBarrier("solutions");
        }
    }

    private static String version(String file) throws IOException {
        return Files.readString(Onsite.content().resolve("threads/hit-counter").resolve(file));
    }
}
