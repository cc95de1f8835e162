package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import java.io.IOException;
import java.net.URI;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Two browsers in one round.
@ExtendWith(Stage.class)
final class SharedRoundTest {
    private static final double VERDICT_MILLIS = 300_000;
    private static final String SOLUTION = """
            class Solution:
                def two_sum(self, nums, target):
                    seen = {}
                    for i, n in enumerate(nums):
                        if target - n in seen:
                            return [seen[target - n], i]
                        seen[n] = i
            # end\
            """;

    private static Locator text(Visit visit) {
        return visit.page().locator("#editor .cm-content");
    }

    private static void type(Visit visit, String where, String text) {
        text(visit).click();
        visit.page().keyboard().press(where);
        visit.page().keyboard().type(text);
    }

    /// @return the link's path
    private static String invite(Visit host) {
        host.page().locator("#name").fill("Ines");
        host.button("Make a link").click();
        return URI.create(host.page().locator("#link").textContent()).getPath();
    }

    private static void sit(Visit friend) {
        friend.page().locator("#name").fill("Jonas");
        friend.button("Start").click();
    }

    @Test
    void nothingIsLostWhenTheCandidateLosesTheConnectionTwice(Stage stage) throws IOException {
        try (var cable = new Cable(stage.address());
                Visit candidate = stage.visit(cable).expectLostConnections();
                Visit interviewer = stage.visit()) {
            Page ines = candidate.open("/together?problem=two-sum").page();
            Page jonas = interviewer.page();
            candidate.seeNoBarrier("a new link");
            interviewer.open(invite(candidate)).seeNoBarrier("a friend's link");
            candidate.seeNoBarrier("an invitation");
            sit(interviewer);
            assertThat(ines.locator("#presence")).hasText("Jonas is here");
            interviewer.button("Start the clock").click();
            assertThat(text(candidate)).containsText("target");
            ines.locator("#languages input[value=python]").click();
            assertThat(text(candidate)).containsText("def two_sum");
            assertThat(text(interviewer)).containsText("def two_sum");
            candidate.page().evaluate("text => navigator.clipboard.writeText(text)", SOLUTION);
            text(candidate).click();
            ines.keyboard().press("Control+a");
            ines.keyboard().press("Control+v");
            assertThat(text(interviewer)).containsText("# end");
            assertThat(jonas.locator(".their-name")).hasAttribute("data-name", "Ines");

            // Both type at the same place, and only one of them is connected.
            cable.pull();
            assertThat(ines.locator("#presence")).hasText("Reconnecting. What you type is safe.");
            assertThat(jonas.locator("#presence")).hasText("Ines is away");
            type(candidate, "Control+End", " offline");
            type(interviewer, "Control+End", " ONLINE");
            interviewer.button("Show hint 1").click();
            assertThat(jonas.locator("#hints")).containsText("Shown");
            cable.plugIn();
            assertThat(text(candidate)).containsText("# end ONLINE offline");
            assertThat(text(interviewer)).containsText("# end ONLINE offline");
            assertThat(ines.locator("#talk-log")).containsText("Jonas, a hint");

            jonas.keyboard().press("Control+z");
            assertThat(text(candidate)).containsText("# end offline");

            // This time, the page goes away with text that no server has.
            cable.pull();
            assertThat(jonas.locator("#presence")).hasText("Ines is away");
            type(candidate, "Control+End", " twice");
            String room = ines.url();
            ines.navigate("about:blank");
            type(interviewer, "Control+Home", "# TOP\n");
            cable.plugIn();
            ines.navigate(room);
            assertThat(text(interviewer)).containsText("# end offline twice");
            assertThat(text(candidate)).containsText("# TOP");
            assertThat(text(candidate)).hasText(requireNonNull(text(interviewer).textContent()));

            jonas.locator("#own-notes .cm-content").click();
            jonas.keyboard().type("Stayed calm");
            // The second click comes while the first run is pending.
            ines.evaluate("['run', 'submit'].forEach(id => document.getElementById(id).click())");
            for (Visit each : new Visit[] {candidate, interviewer}) {
                assertThat(each.page().locator("#runs [data-scope=all]"))
                        .containsText(
                                "Accepted", new LocatorAssertions.ContainsTextOptions().setTimeout(VERDICT_MILLIS));
                each.seeNoBarrier("a round with a friend");
            }
            assertThat(jonas.locator("#outdated")).hasCount(0);
            type(candidate, "Control+End", " again");
            assertThat(jonas.locator("#runs")).containsText("changed the code since");
            debrief(candidate, interviewer);
        }
    }

    private static void debrief(Visit candidate, Visit interviewer) {
        Page ines = candidate.page();
        Page jonas = interviewer.page();
        jonas.locator("#end").click();
        jonas.locator("#ending .primary").click();
        assertThat(jonas.locator("#grading #bar")).isVisible();
        assertThat(ines.locator("#work")).containsText("# end offline twice");
        assertThat(ines.locator("main")).not().containsText("Stayed calm");
        interviewer.seeNoBarrier("grading a friend");
        jonas.locator("#grading input[name=grade][value=yes]").check();
        jonas.locator("#remark").fill("Test before you submit.");
        jonas.getByLabel("Show my notes to Ines").check();
        interviewer.button("Save").click();
        assertThat(ines.locator("#outcome")).hasText("Yes.");
        assertThat(ines.locator("#debrief-text")).hasText("Test before you submit.");
        assertThat(ines.locator("#notes-shown")).containsText("Stayed calm");
        candidate.seeNoBarrier("a friend's debrief");
    }

    @Test
    @Tag("long")
    void bothDrawOneDesignEvenOnAPhone(Stage stage) {
        try (Visit host = stage.visit().open("/together");
                Visit friend = stage.visit(Look.PHONE)) {
            host.page().getByLabel("I interview my friend").check();
            host.page().getByLabel("System design").check();
            sit(friend.open(invite(host)));
            host.button("Start the clock").click();
            assertThat(friend.page().locator("#picture")).containsText("Double-click anywhere");
            assertThat(text(friend)).containsText("# Requirements");

            var friends = new Whiteboard(friend.shown("Drawing").page());
            var hosts = new Whiteboard(host.page());
            friends.focus().press("n").type("Balancer\n");
            hosts.part("Balancer").click();
            hosts.press("n").type("Redis\n");
            assertThat(friends.arrow("Balancer", "Redis")).hasCount(1);
            friends.press("Escape", "n").type("Kafka\n");
            assertThat(hosts.parts()).hasCount(3);
            hosts.press("Control+z");
            assertThat(friends.part("Redis")).hasCount(0);
            assertThat(friends.part("Kafka")).hasCount(1);
            assertThat(text(friend)).containsText("# Requirements");
            host.seeNoBarrier("a shared drawing");
            friend.seeNoBarrier("a shared drawing");
        }
    }
}
