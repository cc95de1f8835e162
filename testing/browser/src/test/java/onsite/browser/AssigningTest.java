package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Cookie;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import onsite.app.group.people.AuthToken;
import onsite.app.group.people.AuthTokenStore;
import onsite.app.group.people.MemberStore;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.web.Role;
import onsite.testing.TestPostgreSql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A teacher at a desk, and a member on a phone.
@ExtendWith(Stage.class)
class AssigningTest {
    @Test
    void aTeacherSeesWhoIsStuckUntilTheyStopSharing(Stage stage, @TempDir Path home) {
        String database = TestPostgreSql.newDatabase();
        try (Store store = Store.open(database);
                Onsite onsite = Onsite.forGroup(home, database);
                Visit mara = stage.visit(onsite, Look.WIDE);
                Visit ines = stage.visit(onsite, Look.PHONE)) {
            signIn(mara, onsite, store, "Mara", Role.TEACHER);
            signIn(ines, onsite, store, "Ines", Role.MEMBER);

            click(mara.open("/today"), "Teaching");
            click(mara, "Assign exercises");
            mara.page().getByLabel("Due date").fill("tomorrow");
            mara.page()
                    .getByText("Problems", new Page.GetByTextOptions().setExact(true))
                    .click();
            mara.page().getByLabel("Two Sum").check();
            mara.seeNoBarrier("the form for exercises");
            mara.button("Assign").click();
            click(mara, "A plan until a date");
            mara.page()
                    .getByLabel("Due date")
                    .fill(LocalDate.now(ZoneId.systemDefault()).plusWeeks(6).toString());
            mara.button("Assign").click();
            assertThat(mara.page().locator("main")).containsText("Nobody shares with you yet");

            ines.open("/").seeNoBarrier("Today with assignments");
            ines.button("Share").click();
            click(ines, "Start: Exercises");
            ines.shown("Code").write("Python", Onsite.submission("two-sum", "wrong_answer", "answers_amounts.py"));
            for (int i = 0; i < 3; i++) {
                ines.openProblem("two-sum");
                ines.page().waitForResponse("**/events", ines::submit);
                ines.seeVerdict("Wrong Answer");
            }
            mara.open("/teaching").seeNoBarrier("the teacher's page");
            assertThat(mara.page().locator("#topic")).hasText("One person is stuck on Two Sum");
            assertThat(mara.page().locator("main")).containsText("Ines");

            ines.open("/today").button("Use this plan: Study plan").click();
            click(ines, "What your teachers see");
            assertThat(ines.page().locator("main")).containsText("Stuck: Wrong Answer on");
            assertThat(ines.page().locator("main")).containsText("You use this plan.");
            ines.seeNoBarrier("a member's assignments");
            ines.button("Stop sharing").click();
            assertThat(ines.page().locator("#consent")).containsText("You don't share");
            assertThat(mara.open("/teaching").page().locator("main")).not().containsText("Ines");
        }
    }

    private static void signIn(Visit visit, Onsite onsite, Store store, String name, Role role) {
        PersonId person = new MemberStore(store).add(name, role, Instant.now()).person();
        String secret = new AuthTokenStore(store).issue(AuthToken.Kind.BROWSER, person, "", Instant.now());
        visit.page().context().addCookies(List.of(new Cookie("onsite", secret).setUrl(onsite.address())));
    }

    private static void click(Visit visit, String link) {
        visit.page()
                .getByRole(
                        AriaRole.LINK, new Page.GetByRoleOptions().setName(link).setExact(true))
                .click();
    }
}
