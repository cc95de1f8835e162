package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Wherever people write, nothing confirmed is lost, and nothing unconfirmed looks saved.
@ExtendWith(Stage.class)
final class SavingContractTest {
    private static final Pattern SAVED = Pattern.compile("^(Saved|Draft saved)$");

    /// Pages try again after seconds, which would only make this test slow.
    private static final String HURRY = """
            const setTimeoutSlowly = setTimeout;
            window.setTimeout = (call, millis = 0) => setTimeoutSlowly(call, millis === 600 || millis === 2000 ? 100 : millis);
            """;

    /// The places that CI tests: the editor, the board, an interview's field, an answer, and two forms.
    private static final String TYPICAL = "CODE|WHITEBOARD|API|ANSWER|NOTE|STORY";

    @Tag("long")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = TYPICAL)
    void everyWordArrivesOnceInTheOtherPlaces(WritingPlace place, Stage stage) throws IOException {
        everyWordArrivesOnce(place, stage);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ANY, names = TYPICAL)
    void everyWordArrivesOnce(WritingPlace place, Stage stage) throws IOException {
        try (var cable = new Cable(stage.address());
                Visit elsewhere = stage.visit();
                Visit here = stage.visit(cable).expectLostConnections()) {
            var writer = new Writer(place, here, elsewhere);
            writer.writesAndReloads();
            writer.waitsOutA503();
            writer.sendsAgainWhenTheReplyIsLost();
            writer.reloadsWhileTheServerIsDown(cable);
            writer.usesTwoTabs();
            writer.isOverwrittenByAStaleBrowser();
        }
    }

    /// Somebody who adds one word in each step.
    private static final class Writer {
        private final WritingPlace place;
        private final Visit here;
        private final Visit elsewhere;
        private final Page page;
        private final String path;
        private final List<String> words = new ArrayList<>();

        Writer(WritingPlace place, Visit here, Visit elsewhere) {
            this.place = place;
            this.here = here;
            this.elsewhere = elsewhere;
            this.page = here.page();
            page.context().addInitScript(HURRY);
            elsewhere.page().context().addInitScript(HURRY);
            page.onDialog(Dialog::accept);
            this.path = place.setUp(here);
            here.open(path);
        }

        void writesAndReloads() {
            write(page, "Alfa");
            seeSaved(page);
            page.reload();
            seeEveryWordOnce(page);
        }

        void waitsOutA503() {
            interceptWrites(route -> route.fulfill(new Route.FulfillOptions().setStatus(503)));
            write(page, "Bravo");
            assertThat(place.part(page, "saved")).hasText("Not saved");
            page.unrouteAll();
            seeSaved(page);
            assertThat(place.part(page, "unsaved")).isHidden();
        }

        void sendsAgainWhenTheReplyIsLost() {
            Set<String> answered = new HashSet<>();
            interceptWrites(route -> {
                if (answered.add(route.request().url())) {
                    route.fetch();
                    route.abort();
                } else {
                    route.resume();
                }
            });
            write(page, "Charlie");
            seeSaved(page);
            page.unrouteAll();
            Assertions.assertThat(answered).isNotEmpty();
            assertThat(place.part(page, "conflict")).isHidden();
            seeEveryWordOnce(page);
        }

        void reloadsWhileTheServerIsDown(Cable cable) throws IOException {
            cable.pull();
            write(page, "Delta");
            assertThat(place.part(page, "saved")).hasText("Not saved");
            Assertions.assertThatThrownBy(page::reload).isInstanceOf(PlaywrightException.class);
            page.waitForURL("chrome-error://**");
            cable.plugIn();
            here.open(path);
            seeEveryWordOnce(page);
            seeSaved(page);
            seeEveryWordOnce(elsewhere.open(path).page());
        }

        void usesTwoTabs() {
            try (Page tab = page.context().newPage()) {
                tab.navigate(page.url());
                write(page, "Echo");
                seeSaved(page);
                seeEveryWordOnce(tab);
                write(tab, "Foxtrot");
                seeSaved(tab);
                seeEveryWordOnce(page);
            }
            assertThat(place.part(page, "conflict")).isHidden();
        }

        /// The other browser hasn't seen the last two words.
        void isOverwrittenByAStaleBrowser() {
            Page stale = elsewhere.page();
            place.write(stale, "Golf");
            assertThat(place.part(stale, "conflict")).isVisible();
            place.part(stale, "take-other").click();
            seeEveryWordOnce(stale);
            seeSaved(stale);
            place.part(stale, "show-versions").click();
            assertThat(stale.locator("#versions-list")).containsText("Golf");
            seeEveryWordOnce(here.open(path).page());
        }

        private void write(Page tab, String word) {
            words.add(word);
            place.write(tab, word);
        }

        private void interceptWrites(Consumer<Route> handler) {
            page.route("**/*", route -> {
                if (route.request().method().equals("GET")) {
                    route.resume();
                } else {
                    handler.accept(route);
                }
            });
        }

        /// As soon as the page says so, the server has the latest word.
        private void seeSaved(Page tab) {
            // A new part only reaches the draft once it's on the board.
            tab.waitForCondition(() -> place.text(tab).contains(words.getLast()));
            assertThat(place.part(tab, "saved")).hasText(SAVED);
            Assertions.assertThat(elsewhere.get(path)).contains(words.getLast());
        }

        private void seeEveryWordOnce(Page tab) {
            tab.waitForCondition(() -> words.stream().allMatch(place.text(tab)::contains));
            words.forEach(word -> Assertions.assertThat(place.text(tab)).containsOnlyOnce(word));
        }
    }
}
