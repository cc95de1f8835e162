package onsite.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/// The main paths in Firefox, and in WebKit, which is Safari's engine.
@Tag("webdriver")
final class OtherBrowsersTest {
    private static final String SOLUTION = """
        class Solution:
        def two_sum(self, nums, target):
        at = {x: i for i, x in enumerate(nums)}
        return next([i, at[target - x]] for i, x in enumerate(nums) if at.get(target - x, i) != i)\
        """;

    @ParameterizedTest
    @EnumSource
    void aCandidateSolvesDrawsTalksAndTypesOnWhileTheServerIsDown(
            OtherBrowser.Engine engine, @TempDir Path home, @TempDir Path profile) throws IOException {
        Onsite onsite = Onsite.start(home);
        try (onsite;
                OtherBrowser browser = OtherBrowser.start(engine, profile)) {
            browser.open(onsite.address() + "/problems/two-sum?language=python");
            solve(browser);

            browser.open(onsite.address() + "/design/url-shortener");
            browser.find(".rounds button").click();
            browser.clickButton("I know enough");
            browser.clickButton("Done estimating");
            draw(browser);
            talk(browser);

            onsite.close();
            browser.find("#api").sendKeys("POST /links");
            browser.see("#api-saved", "Not saved");
            try (var _ = Onsite.start(home, URI.create(onsite.address()).getPort())) {
                browser.see("#api-saved", "Saved");
                browser.evaluate("localStorage.clear()"); // so that only the server has the work
                browser.reload();
                assertThat(browser.find("#api").getDomProperty("value")).isEqualTo("POST /links");
                browser.await("document.querySelector('#board [data-from=Kafka][data-to=Redis]') !== null");
                browser.see("#talk-log", "Redis holds the popular links.");
            }
        }
    }

    /// Types the code, and leaves the indentation to the editor.
    private static void solve(OtherBrowser browser) {
        browser.find(".cm-content").click();
        browser.actions()
                .keyDown(Keys.CONTROL)
                .sendKeys("a")
                .keyUp(Keys.CONTROL)
                .sendKeys(Keys.DELETE)
                .perform();
        browser.actions().sendKeys(SOLUTION.replace("\n", Keys.ENTER)).perform();
        browser.find("#submit").click();
        browser.see("#result .verdict-line .verdict", "Accepted");
    }

    private static void draw(OtherBrowser browser) {
        addPart(browser, "Kafka", -150);
        addPart(browser, "Redis", 150);
        browser.pointAt("#board [data-component=Kafka]").perform();
        browser.pointAt("#board [data-component=Kafka] .handle").clickAndHold().perform();
        browser.pointAt("#board [data-component=Redis]").release().perform();
        browser.await("document.querySelector('#board [data-from=Kafka][data-to=Redis]') !== null");
        browser.find("#whiteboard[data-state=saved]");
    }

    /// @param x pixels from the board's center
    private static void addPart(OtherBrowser browser, String name, int x) {
        browser.find("#whiteboard[data-state=saved]");
        browser.actions()
                .moveToElement(browser.find("#board"), x, -80)
                .doubleClick()
                .perform();
        browser.find(".board-field").sendKeys(name, Keys.ENTER);
        browser.find("#whiteboard[data-state=saved]");
        browser.find("#board [data-component=" + name + "]");
    }

    private static void talk(OtherBrowser browser) {
        WebElement box = browser.find("#own-question");
        int emptyHeight = box.getSize().getHeight();
        box.sendKeys("Redis holds the popular links. ".repeat(8));
        browser.await("document.querySelector('#own-question').offsetHeight > " + emptyHeight);
        box.sendKeys(Keys.ENTER);
        browser.see("#talk-log .me[id]", "Redis holds the popular links.");
        browser.await("document.querySelector('#own-question').offsetHeight === " + emptyHeight);
    }
}
