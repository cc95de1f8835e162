package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A candidate gets a caching pattern wrong, sees why, and fixes it.
@ExtendWith(Stage.class)
@Tag("long")
final class CachePatternTest {
    /// Three nodes start, and a machine may be busy.
    private static final double CHECK_MILLIS = 300_000;

    @Test
    void aLostViewIsShownAndFixed(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/systems/distributed-cache").page();
            page.locator("a[href$='/patterns/counter']").click();
            check(visit, page, "They got the numbers");
            assertThat(page.locator("#result")).containsText("GET views:a → false");
            visit.seeNoBarrier("a failed check of a caching pattern");

            String fixed = "function view(post) return cache('INCR', post) end";
            page.locator("#code").fill(fixed);
            page.reload();
            assertThat(page.locator("#code")).hasValue(fixed);
            check(visit, page, "Every check passed");

            visit.open("/systems/chat"); // the cache would make way for it
            assertThat(visit.button("Start it")).isVisible();

            visit.open("/systems/distributed-cache");
            assertThat(page.locator(".gauges")).containsText("No load");
            assertThat(page.locator(".servers")).containsText("Node 2 is up");
            page.locator("#fault-2").click();
            assertThat(page.locator("#fault-2")).isChecked();
            page.locator("a[href$='/patterns/counter']").click();
            check(visit, page, "Not checked. Turn off “Shrink the memory to 1 MB”");

            visit.open("/systems/distributed-cache");
            visit.button("Stop the system").click();
            assertThat(visit.button("Start it")).isVisible();
        }
    }

    private static void check(Visit visit, Page page, String expected) {
        visit.button("Check it").click();
        assertThat(page.locator("#result"))
                .containsText(expected, new LocatorAssertions.ContainsTextOptions().setTimeout(CHECK_MILLIS));
    }
}
