package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A candidate starts a system, breaks it, and sees it recover.
@ExtendWith(Stage.class)
final class SystemTest {

    /// Three servers start, and a machine may be busy.
    private static final double START_MILLIS = 300_000;

    @Test
    void aKilledServerComesBack(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/search?q=url+shortener").page();
            page.locator("a[href='/systems/url-shortener']").click();
            visit.button("Start it").click();
            assertThat(page.locator("#throughput"))
                    .hasText(
                            Pattern.compile("[1-9]\\d*"),
                            new LocatorAssertions.HasTextOptions().setTimeout(START_MILLIS));
            visit.seeNoBarrier("a running system");

            Locator kill = page.getByRole(AriaRole.SWITCH, new Page.GetByRoleOptions().setName("Kill a server"));
            Locator servers = page.locator(".servers");
            kill.click();
            assertThat(servers).containsText("Server 1 is down");
            assertThat(kill).isChecked();
            kill.click();
            assertThat(servers)
                    .containsText(
                            "Server 1 is up", new LocatorAssertions.ContainsTextOptions().setTimeout(START_MILLIS));

            // An experiment sets its own load and switches.
            Locator slider = page.locator("#rate");
            Locator shown = page.locator(".load output");
            page.locator("#task [name=guess]").first().check();
            page.locator("#go").click();
            assertThat(page.locator("#task")).containsText("You guessed");
            assertThat(servers).containsText("connections");
            assertThat(slider).hasValue("500");
            assertThat(page.locator("#fault-1")).isChecked();
            Locator other = page.locator("#others > details").first();
            other.locator("summary").first().click();
            other.locator("[name=guess]").first().check();
            other.locator("button").click();
            assertThat(page.locator("#try")).containsText("Drop the cache");
            assertThat(shown).hasText("1000");
            assertThat(page.locator("#fault-1")).not().isChecked();
            assertThat(page.locator("#fault-2")).isChecked();
            visit.button("Repair it").click();
            assertThat(page.locator("#fault-2")).not().isChecked();

            // The slider still works after all that, and follows a load that it didn't set.
            slider.fill("20");
            assertThat(page.locator("#live")).hasAttribute("data-rate", "20");
            assertThat(page.locator(".load")).not().hasAttribute("data-busy", "true");
            page.evaluate(
                    "fetch('/systems/url-shortener/load', {method: 'POST', body: new URLSearchParams({rate: 30})})");
            assertThat(slider).hasValue("30");
            assertThat(shown).hasText("30");

            visit.button("Stop the system").click();
            assertThat(visit.button("Start it")).isVisible();
        }
    }
}
