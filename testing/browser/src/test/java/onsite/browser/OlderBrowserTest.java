package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Chromium without the two features that Safari 16.4 lacks.
@Tag("long")
@ExtendWith(Stage.class)
final class OlderBrowserTest {
    @Test
    void colorsAndRunWorkWithoutLightDarkAndCheckVisibility(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.page();
            page.addInitScript("delete Element.prototype.checkVisibility; CSS.supports = () => false;");
            visit.openProblem("two-sum");

            assertThat(page.locator("html")).hasCSS("--ground", "#ffffff");
            page.locator("[data-do=theme]").first().dispatchEvent("click");
            assertThat(page.locator("html")).hasCSS("--ground", "#15171a");
            page.locator("#run").click();
            assertThat(visit.verdict()).isVisible();
        }
    }
}
