package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import onsite.app.group.people.AuthTokenStore;
import onsite.app.platform.store.Store;
import onsite.app.platform.web.Role;
import onsite.testing.TestPostgreSql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Two people use a group's server, one after the other in the same browser.
@ExtendWith(Stage.class)
class GroupTest {
    private static final String PASSWORD = "correct horse battery staple";

    @Test
    void peopleJoinInviteAndSignInWithoutFindingEachOthersText(Stage stage, @TempDir Path home) {
        String database = TestPostgreSql.newDatabase();
        String first;
        try (Store store = Store.open(database)) {
            first = new AuthTokenStore(store).invite(Optional.empty(), Role.ADMINISTRATOR, "", Instant.now());
        }
        try (Onsite onsite = Onsite.forGroup(home, database);
                Visit visit = stage.visit(onsite, Look.PHONE)) {
            Page page = visit.page();
            visit.open("/join/" + first).seeNoBarrier("an invitation");
            join(visit, "Mara");

            visit.open("/people");
            page.getByLabel("Who do you want to invite?").fill("Ines");
            visit.button("Create invitations").click();
            String link = requireNonNull(page.locator("#secret").textContent());
            visit.seeNoBarrier("the list of people");
            page.waitForURL("**/people");
            page.reload();
            assertThat(page.getByText("Withdraw Ines")).hasCount(1);

            visit.open("/stories/new");
            page.locator("[name=title]").fill("Mara's unsaved story");
            page.reload();
            assertThat(page.locator("[name=title]")).hasValue("Mara's unsaved story");

            page.navigate(link); // she has left without signing out
            join(visit, "Ines");
            visit.open("/stories/new");
            assertThat(page.locator("[name=title]")).hasValue("");

            visit.open("/account").seeNoBarrier("an account");
            visit.button("Sign out").click();
            assertThat(visit.button("Sign in")).isVisible();
            visit.open("/people").seeNoBarrier("signing in");
            page.locator("#email").fill("mara@example.org");
            page.locator("#password").fill(PASSWORD);
            visit.button("Sign in").click();
            page.locator(".tasks a", new Page.LocatorOptions().setHasText("Ines"))
                    .click();
            assertThat(page.locator("h1")).hasText("Ines");
            visit.seeNoBarrier("a member");
        }
    }

    @Tag("long")
    @Test
    void theEditorAndCopyingWorkOnPlainHttp(Stage stage, @TempDir Path home) throws IOException {
        String database = TestPostgreSql.newDatabase();
        String first;
        try (Store store = Store.open(database)) {
            first = new AuthTokenStore(store).invite(Optional.empty(), Role.ADMINISTRATOR, "", Instant.now());
        }
        try (Onsite onsite = Onsite.onPlainHttp(home, database);
                Visit visit = stage.visit(onsite)) {
            Page page = visit.open("/join/" + first).page();
            assertEquals(false, page.evaluate("isSecureContext"));
            join(visit, "Mara");

            visit.open("/people");
            page.getByLabel("Who do you want to invite?").fill("Ines");
            visit.button("Create invitations").click();
            String link = page.locator("#secret").textContent();
            page.locator("[data-copy=secret]").click();
            assertThat(page.locator("#said")).hasText("Copied");

            visit.openProblem("two-sum").editor().click();
            page.keyboard().press("Control+a");
            page.keyboard().press("Backspace");
            page.keyboard().type("// ");
            page.keyboard().press("Control+v");
            assertThat(page.locator("#saved")).hasText("Saved");
            page.reload();
            assertThat(visit.editor()).hasText("// " + link);
        }
    }

    @Tag("long")
    @Test
    void textOutlivesASignInThatEnds(Stage stage, @TempDir Path home) {
        String database = TestPostgreSql.newDatabase();
        String first;
        try (Store store = Store.open(database)) {
            first = new AuthTokenStore(store).invite(Optional.empty(), Role.ADMINISTRATOR, "", Instant.now());
        }
        try (Onsite onsite = Onsite.forGroup(home, database);
                Visit visit = stage.visit(onsite).expectRefusals()) {
            Page page = visit.open("/join/" + first).page();
            join(visit, "Mara");

            visit.openProblem("two-sum");
            page.context().clearCookies();
            visit.paste("// typed while signed out");
            assertThat(page.locator("#unsaved")).containsText("You're signed out");
            signInThrough(page.locator("#signed-out a"), "**/problems/two-sum*");
            assertThat(page.locator("#saved")).hasText("Saved");
            page.reload();
            assertThat(visit.editor()).hasText("// typed while signed out");

            visit.open("/people");
            page.getByLabel("Who do you want to invite?").fill("Ines");
            page.context().clearCookies();
            visit.button("Create invitations").click();
            assertThat(page.locator("#typed")).hasText("Ines");
            visit.seeNoBarrier("a form that was sent while signed out");
            signInThrough(page.locator("main a"), "**/people");
            visit.button("Send it again").click();
            assertThat(page.locator("#secret")).containsText("/join/");
        }
    }

    /// Signs in as Mara in the tab that the link opens, and closes it once it shows the page that she came from.
    private static void signInThrough(Locator link, String origin) {
        try (Page tab = link.page().context().waitForPage(link::click)) {
            tab.locator("#email").fill("mara@example.org");
            tab.locator("#password").fill(PASSWORD);
            tab.locator("#password").press("Enter");
            tab.waitForURL(origin);
        }
    }

    static void join(Visit visit, String name) {
        visit.page().locator("#name").fill(name);
        visit.page().locator("#email").fill(name + "@example.org");
        visit.page().locator("#password").fill(PASSWORD);
        // A double click: the second submit event must not start another request.
        visit.page().waitForLoadState();
        Object prevented = visit.page().evaluate("""
                                () => {
                                  const prevented = [];
                                  addEventListener("submit", (event) => prevented.push(event.defaultPrevented));
                                  const join = document.querySelector(".joining button");
                                  join.click();
                                  join.click();
                                  return prevented.join();
                                }
                                """);
        assertEquals("false,true", prevented);
        assertThat(visit.page().locator("meta[name=journal]")).hasCount(1);
    }
}
