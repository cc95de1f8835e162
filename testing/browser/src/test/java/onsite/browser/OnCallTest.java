package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A drill needs no mouse, and has no barriers.
@ExtendWith(Stage.class)
final class OnCallTest {

    private static final int TABS_MAX = 150;

    /// Presses Tab until it has the focus, and then these keys.
    private static void use(Locator target, String... keys) {
        target.waitFor();
        Page page = target.page();
        for (int i = 0;
                i < TABS_MAX
                        && !requireNonNull(target.evaluate("it => it === document.activeElement"))
                                .equals(true);
                i++) {
            page.keyboard().press("Tab");
        }
        assertThat(target).isFocused();
        for (String key : keys) {
            page.keyboard().press(key);
        }
    }

    private static void type(Locator target, String text) {
        use(target);
        target.page().keyboard().type(text);
    }

    @Test
    void aShiftByKeyboardAlone(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/drill/every-other-customer").page();
            visit.seeNoBarrier("the start of a drill");
            use(page.locator("button.primary"), "Enter");
            page.locator("#pain, h1:has-text('too busy')").waitFor();
            assumeTrue(page.locator("#pain").isVisible(), "this computer is too busy for a shop");

            use(page.locator("#acknowledge"), "Enter");
            assertThat(page.locator("#verb")).isFocused();
            use(page.locator("#tab-errors"), "ArrowRight");
            use(page.locator("#panel-requests .signal:has-text('POST /orders')"), "Enter");
            use(page.locator("#panel-requests [data-pin]").first(), "Enter");
            assertThat(page.locator("#pins")).containsText("POST /orders");
            assertThat(page.locator(".waterfall")).containsText("call payments");
            visit.seeNoBarrier("the console");

            type(page.locator("#verb"), "Take out");
            type(page.locator("#target-take_out"), "orders-2");
            use(page.locator(".answering .act button"), "Enter");
            assertThat(page.locator("#shift-log")).containsText("orders-2 no longer gets work");
            use(page.locator("[data-opens=ending]"), "Enter");
            use(page.locator("#ending .primary"), "Enter");

            type(page.locator("#where"), "Orders");
            type(page.locator("#what"), "Servers have");
            type(page.locator("#since"), "I don");
            visit.seeNoBarrier("naming the cause");
            use(page.locator(".naming .primary"), "Enter");
            assertThat(page.locator(".moves")).containsText("You took out orders-2");
            assertThat(page.locator(".moves")).containsText("That points to the cause.");
            visit.seeNoBarrier("the debrief of a shift");
        }
    }

    @Test
    @Tag("long")
    void aMockRoundHasItsInterviewerBesideTheConsole(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/mocks/ready?type=incident").page();
            use(visit.button("Start the round"), "Enter");
            page.locator("#pain, h1:has-text('too busy')").waitFor();
            assumeTrue(page.locator("#pain").isVisible(), "this computer is too busy for a shop");

            use(visit.button("Ask me a question"), "Enter");
            assertThat(page.locator("#talk-log .latest")).containsText("Who's affected");
            type(page.locator("#own-question"), "Nobody yet.\n");
            assertThat(page.locator("#talk-log .me[id]")).containsText("Nobody yet.");
            page.locator("#acknowledge").waitFor();
            visit.seeNoBarrier("the console in a mock round");

            use(page.locator("#session-head button"), "Enter");
            use(page.locator("#ending .primary"), "Enter");
            type(page.locator("#where"), "Orders");
            type(page.locator("#what"), "Servers have");
            type(page.locator("#since"), "I don");
            use(page.locator(".naming .primary"), "Enter");
            assertThat(page.locator("#standing")).hasText("This round gets no grade.");
            visit.seeNoBarrier("the debrief of an incident round");
        }
    }
}
