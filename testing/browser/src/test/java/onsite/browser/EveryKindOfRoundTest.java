package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.net.URI;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import onsite.app.FeatureRegistry;
import onsite.app.platform.context.Feature;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.roundkinds.RoundKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Every kind of round has the same room, survives a restart, and ends in a debrief.
@Tag("long")
@ExtendWith(Stage.class)
class EveryKindOfRoundTest {
    @TempDir
    private Path home;

    @Test
    void itGoesFromItsStartAcrossARestartToItsDebrief(Stage stage) {
        Map<RoundKind, String> rooms = new LinkedHashMap<>();
        try (Onsite onsite = Onsite.start(home);
                Visit visit = stage.visit(onsite)) {
            // A shop needs the whole computer, so it comes last.
            List<RoundKind> kinds = Feature.roundKinds(FeatureRegistry.ALL).all().stream()
                    .sorted(Comparator.comparing(EveryKindOfRoundTest::hasShop))
                    .toList();
            for (RoundKind kind : kinds) {
                start(visit, kind);
                if (!kind.isAssessment()) {
                    say(visit.page(), words(kind));
                }

                rooms.put(kind, URI.create(visit.page().url()).getPath());
            }
        }

        try (Onsite onsite = Onsite.start(home);
                Visit visit = stage.visit(onsite)) {
            rooms.forEach((kind, room) -> {
                Page page = visit.open(room).page();
                if (hasShop(kind)) {
                    giveUpOnTheCause(page);
                    assertThat(page.locator("main")).containsText(words(kind));
                } else {
                    end(visit, kind);
                }
                assertThat(page.locator("main")).containsText("All debriefs");
                assertThat(page.locator("#result.grade-line")).isVisible();
            });
        }
    }

    private static boolean hasShop(RoundKind kind) {
        return kind.exerciseKind().equals(ExerciseRegistry.DRILL);
    }

    /// A shop ends with Onsite. If the pager had rung by then, the cause is still asked for.
    private static void giveUpOnTheCause(Page page) {
        if (page.locator(".naming").count() > 0) {
            page.locator(".naming select").all().forEach(select -> select.selectOption("unknown"));
            page.locator(".naming .primary").click();
        }
    }

    private static void start(Visit visit, RoundKind kind) {
        Page page = visit.open("/mocks/ready?type=" + kind.id()).page();
        visit.button("Start the round").click();
        assertThat(page.locator("#session-head .clock .unit")).hasText("left");
    }

    private static String words(RoundKind kind) {
        return "Let me think about this " + kind.id() + " question first.";
    }

    /// The button also works before the page's script has loaded.
    private static void say(Page page, String words) {
        page.locator("form[data-talk] textarea").fill(words);
        page.locator("#message button, #send-answer").click();
        assertThat(page.locator("#talk-log .me[id]")).containsText(words);
    }

    private static void end(Visit visit, RoundKind kind) {
        Page page = visit.page();
        if (!kind.isAssessment()) {
            assertThat(page.locator("#talk-log .me")).containsText(words(kind));
        }
        page.locator("#session-head form[action$='/end'] button").click();
        page.locator("#ending form[action$='/end'] button").click();
        if (kind.id().equals("assisted")) {
            visit.button("See the debrief").click(); // after its two questions
        }
    }
}
