package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.group.people.AuthTokenStore;
import onsite.app.platform.store.Store;
import onsite.app.platform.web.Role;
import onsite.testing.TestPostgreSql;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Ways to lose work that [SavingContractTest] doesn't cover, because they belong to one page.
@ExtendWith(Stage.class)
final class LostWorkTest {
    private static String path(Page page) {
        return URI.create(page.url()).getPath();
    }

    private static Page secondTab(Page first) {
        Page tab = first.context().newPage();
        tab.navigate(first.url());
        return tab;
    }

    private static Locator button(Page page, String text) {
        return page.locator("button:text-is('" + text + "')");
    }

    @Test
    void anApiTypedWhileTheServerIsDownCountsOnceItIsBack(Stage stage, @TempDir Path home) {
        Onsite first = Onsite.start(home);
        try (first;
                Visit visit = stage.visit(first).expectRefusals()) {
            Page page = Whiteboard.inNewInterview(visit).page();
            first.close();
            page.locator("#api").pressSequentially("POST /links");
            page.locator("#own-question").fill("That's my API.");
            page.locator("#own-question").press("Enter");
            assertThat(page.locator("#talk-trouble")).containsText("didn't respond");
            assertThat(page.locator("#api-saved")).hasText("Not saved");
            visit.button("Done designing").click();
            assertThat(page.getByText("Your latest changes aren't saved yet")).isInViewport();

            try (var _ = Onsite.start(home, URI.create(first.address()).getPort())) {
                page.locator("#own-question").press("Enter");
                assertThat(page.locator("#talk-log .me[id]").last()).containsText("That's my API.");
                assertThat(page.locator("#api-saved")).hasText("Saved");
                assertThat(page.locator("#talk-trouble, #api-unsaved:visible")).hasCount(0);
                assertThat(page.getByText("Your latest changes aren't saved yet"))
                        .hasCount(0);
                Assertions.assertThat(visit.get("/export.json")).containsPattern("\"api\": ?\"POST /links\"");
            }
        }
    }

    @Test
    void undoTakesBackOnlyItsOwnTabsEdit(Stage stage) {
        try (Visit visit = stage.visit().expectRefusals()) {
            Whiteboard a = Whiteboard.inNewInterview(visit);
            var b = new Whiteboard(secondTab(a.page()));
            b.focus().press("n").type("Redis\n").saved();
            assertThat(a.part("Redis")).isVisible();
            a.doubleClick(a.at(0.2, 0.2)).type("Kafka\n").saved();
            a.doubleClick(a.at(0.2, 0.8)).type("Postgres\n").saved();

            b.focus().press("Control+z");
            assertThat(a.part("Redis")).hasCount(0);
            assertThat(a.parts()).hasCount(2);
            b.focus().press("Control+Shift+z");
            assertThat(a.parts()).hasCount(3);

            a.dragArrow(a.part("Kafka"), Whiteboard.center(a.part("Redis"))).saved();
            b.focus().press("Control+z");
            assertThat(b.page().locator("#board-notice")).containsText("another tab has built on it");
            visit.page().reload();
            assertThat(a.parts()).hasCount(3);
        }
    }

    @Test
    void theApiFromOneBrowserAndTheTablesFromAnotherAreBothKept(Stage stage) {
        try (Visit a = stage.visit();
                Visit b = stage.visit()) {
            String room = path(Whiteboard.inNewInterview(a).page());
            b.open(room);
            a.page().locator("#api").fill("POST /links");
            assertThat(a.page().locator("#api-saved")).hasText("Saved");
            b.page().locator("#data").fill("links (code, url)");
            assertThat(b.page().locator("#data-saved")).hasText("Saved");

            Assertions.assertThat(a.get(room)).contains("POST /links</textarea>", "links (code, url)</textarea>");
        }
    }

    @Test
    void renamingAListInAStaleTabKeepsItsNewProblems(Stage stage) {
        try (Visit visit = stage.visit().expectRefusals();
                Visit other = stage.visit().expectRefusals()) {
            String list = visit.post("/lists", "name=Recruiter+call&text=Two+Sum");
            Page a = visit.open(list).page();
            Page sameBrowser = secondTab(a);
            Page otherBrowser = other.open(list).page();
            a.getByText("Edit or delete this list").click();
            a.locator("#list-text").fill("Two Sum\nGas Station\nSubsets");
            visit.button("Save list").click();
            assertThat(a.locator("main header")).containsText("0 of 3 solved");

            otherBrowser.getByText("Edit or delete this list").click();
            otherBrowser.locator("#name").fill("Stale name");
            other.button("Save list").click();
            assertThat(otherBrowser.getByText("You changed this in another tab"))
                    .isVisible();
            assertThat(otherBrowser.locator("#name")).hasValue("Stale name");

            assertThat(sameBrowser.locator("#list-form-elsewhere")).not().hasAttribute("hidden", "");
            sameBrowser.getByText("Edit or delete this list").evaluate("it => it.parentElement.open = true");
            sameBrowser.locator("#name").fill("Phone screen");
            assertThat(sameBrowser.locator("#list-form-other")).containsText("Stale name");
            sameBrowser.locator("#list-form-keep-mine").click();
            button(sameBrowser, "Save list").click();
            assertThat(sameBrowser.locator("h1")).hasText("Phone screen");
            assertThat(sameBrowser.locator("main header")).containsText("0 of 3 solved");
        }
    }

    @Test
    void afterAConflictAReloadShowsTheStoredNoteAndOffersTheDraft(Stage stage) {
        try (Visit visit = stage.visit().expectRefusals()) {
            String address = "/notes/problem/subsets";
            visit.post(address, "markdown=First");
            Page page = visit.open(address).page();
            page.getByText("Edit your note").click();
            page.locator("#note-text").fill("Mine");
            visit.post(address, "markdown=Theirs");
            visit.button("Save note").click();
            assertThat(page.getByText("You changed this note in another tab")).isVisible();

            page.reload();
            assertThat(page.locator("#note-text")).hasValue("Theirs");
            assertThat(page.locator("#note-form-other")).hasText("Mine");
            visit.seeNoBarrier("a conflict");
            visit.button("Use the other one").click();
            visit.button("Save note").click();
            assertThat(page.locator("#own-note .prose")).hasText("Mine");

            page.getByText("Edit your note").click();
            page.locator("#note-text").fill("Mine, again");
            visit.button("Save note").click();
            assertThat(page.locator("#own-note .prose")).hasText("Mine, again");
            page.reload();
            assertThat(page.locator("#note-text")).isHidden();
        }
    }

    @Test
    void typingWhileATabLooksForANewerDraftIsKept(Stage stage) {
        try (Visit a = stage.visit();
                Visit b = stage.visit()) {
            Page page = a.open("/cards").page();
            b.open("/cards").page().locator("#question").fill("Written in B");
            assertThat(b.page().locator("#card-form-saved")).hasText("Draft saved");
            List<Route> held = new ArrayList<>();
            page.route("**/drafts/**", held::add);
            page.evaluate("dispatchEvent(new Event('focus'))");
            page.waitForCondition(() -> !held.isEmpty());
            page.locator("#question").fill("Written in A");
            page.waitForResponse("**/drafts/**", held.getFirst()::resume).finished();
            page.unrouteAll();

            assertThat(page.locator("#card-form-conflict")).isVisible();
            assertThat(page.locator("#question")).hasValue("Written in A");
        }
    }

    @Test
    void savingANewStoryKeepsTheOneThatAnotherBrowserIsWriting(Stage stage) {
        try (Visit a = stage.visit();
                Visit b = stage.visit()) {
            String form = "/stories/new?question=led-a-project";
            b.open(form);
            a.open(form).page().locator("#title").fill("Written in A");
            assertThat(a.page().locator("#story-form-saved")).hasText("Draft saved");
            b.page().locator("#title").fill("Written in B");
            b.page().locator("#title").press("Enter");
            b.button("Keep this one").click();
            b.button("Save").click();
            assertThat(b.page().locator("#story h2")).hasText("Written in B");

            a.page().evaluate("dispatchEvent(new Event('focus'))");
            assertThat(a.page().locator("#story-form-elsewhere")).isVisible();
            a.button("Versions").click();
            a.page()
                    .locator("#versions summary", new Page.LocatorOptions().setHasText("Written in A"))
                    .click();
            a.button("Restore this version").first().click();
            assertThat(a.page().locator("#title")).hasValue("Written in A");
        }
    }

    @Test
    void goingBackAfterSavingAStoryStartsAnotherOne(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/stories/new").page();
            String first = requireNonNull(page.locator("#story-form").getAttribute("action"));
            page.locator("#title").fill("The first one");
            visit.button("Save").click();
            assertThat(page.locator("#story h2")).hasText("The first one");

            page.goBack();
            assertThat(page.locator("#story-form")).not().hasAttribute("action", first);
            assertThat(page.locator("#title")).hasValue("");
            page.locator("#title").fill("The second one");
            visit.button("Save").click();
            assertThat(page.locator("#story h2")).hasText("The second one");
            Assertions.assertThat(visit.get(first)).contains("The first one");
        }
    }

    @Test
    void typingOnWhileANoteIsSavedKeepsEveryWordButNoOldOnes(Stage stage) {
        try (Visit visit = stage.visit()) {
            String address = "/notes/problem/next-warmer";
            Page page = visit.open(address).page();
            List<Route> held = new ArrayList<>();
            // The page also fetches this address by itself.
            page.route("**" + address, route -> {
                if (held.isEmpty() && route.request().method().equals("POST")) {
                    held.add(route);
                } else {
                    route.resume();
                }
            });
            page.getByText("Add a note").click();
            page.locator("#note-text").fill("first part");
            visit.button("Save note").click();
            page.waitForCondition(() -> !held.isEmpty());
            page.locator("#note-text").press("End");
            page.keyboard().type(" and");
            held.getFirst().resume();
            assertThat(page.locator("#own-note .prose")).hasText("first part");
            page.keyboard().type(" more");
            assertThat(page.locator("#note-text")).hasValue("first part and more");
            assertThat(page.locator("#note-form-conflict")).isHidden();

            page.locator("#note-text").fill("fresh");
            assertThat(page.locator("#note-form-saved")).hasText("Draft saved");
            Assertions.assertThat(visit.get("/drafts/note.problem:next-warmer"))
                    .contains("fresh")
                    .doesNotContain("first part");
        }
    }

    @Test
    void runningAStaleDesignKeepsTheNewerOne(Stage stage) {
        try (Visit a = stage.visit();
                Visit b = stage.visit()) {
            var stale = new Whiteboard(b.open("/simulator").page());
            new Whiteboard(a.open("/simulator").page())
                    .focus()
                    .press("n")
                    .type("Kafka\n")
                    .saved();
            b.button("Run it").click();

            assertThat(b.page().locator("#board-notice")).containsText("has changed since you started that run");
            assertThat(stale.saved().part("Kafka")).isVisible();
            Assertions.assertThat(a.get("/simulator")).contains("product: kafka");
        }
    }

    @Test
    void aMessageSurvivesAReloadAndCountsOnceIfItsReplyIsLost(Stage stage) {
        try (Visit visit = stage.visit().expectRefusals()) {
            String room = visit.post("/design/url-shortener", "level=senior");
            Page page = visit.open(room).page();
            page.locator("#own-question").fill("Do quokkas click links?");
            page.reload();
            page.route(
                    "**/ask",
                    route -> {
                        route.fetch();
                        route.abort();
                    },
                    new Page.RouteOptions().setTimes(1));
            page.locator("#own-question").press("Enter");
            assertThat(page.locator("#talk-trouble")).isVisible();
            page.locator("#own-question").press("Enter");

            assertThat(page.locator("#talk-log .me[id]")).hasCount(1);
            Assertions.assertThat(visit.get(room)).containsOnlyOnce("Do quokkas click links?");
        }
    }

    @Test
    void aDrawingWaitsForAGroupsDatabase(Stage stage, @TempDir Path home) throws IOException {
        String database = TestPostgreSql.newDatabase();
        String invitation;
        try (Store store = Store.open(database)) {
            invitation = new AuthTokenStore(store).invite(Optional.empty(), Role.ADMINISTRATOR, "", Instant.now());
        }
        String server = database.substring("jdbc:".length());
        try (var cable = new Cable(server);
                Onsite onsite = Onsite.forGroup(
                        home,
                        database.replace(
                                URI.create(server).getAuthority(),
                                URI.create(cable.address()).getAuthority()));
                Visit visit = stage.visit(onsite).expectRefusals()) {
            GroupTest.join(visit.open("/join/" + invitation), "Mara");
            Whiteboard board = Whiteboard.inNewInterview(visit);
            cable.pull();
            board.press("n")
                    .type("Kafka\n")
                    .press("t", "Enter")
                    .type("Codes never expire")
                    .press("Escape");
            assertThat(visit.page().locator("#drawing-saved")).hasText("Not saved");
            cable.plugIn();

            assertThat(visit.page().locator("#drawing-saved")).hasText("Saved");
            assertThat(visit.page().locator("#board-notice")).isHidden();
            Assertions.assertThat(visit.get(path(visit.page()))).contains("product: kafka", "Codes never expire");
        }
    }

    @Test
    void aMessageIsNeitherCutNorSentHalfway(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open(visit.post("/design/url-shortener", "level=senior"))
                    .page();
            Locator box = page.locator("#own-question");
            String text = "word ".repeat(4200);
            page.evaluate("text => navigator.clipboard.writeText(text)", text);
            box.press("Control+v");
            assertThat(page.locator(".answering .complaint"))
                    .containsText("21,000 characters, and the limit is 20,000");
            box.press("Enter");
            assertThat(box).hasValue(text);
            box.fill("");
            assertThat(page.locator(".answering .complaint")).hasCount(0);
            page.keyboard().insertText(text); // as dictation does
            assertThat(box).hasValue(text);

            box.fill("How many 短");
            confirmWordAsSafariDoes(box);
            assertThat(box).hasValue("How many 短");
            assertThat(page.locator("#talk-log .me")).hasCount(0);

            var board = new Whiteboard(visit.open("/simulator").page()).focus();
            board.press("n").type("短");
            confirmWordAsSafariDoes(page.locator(".board-field"));
            assertThat(page.locator(".board-field")).hasValue("短");
            board.press("Escape").saved();
        }
    }

    /// The composition has ended by then, so only the key code gives it away.
    private static void confirmWordAsSafariDoes(Locator field) {
        field.dispatchEvent("keydown", Map.of("key", "Enter", "keyCode", 229, "isComposing", false));
    }
}
