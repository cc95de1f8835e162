package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Cookie;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.group.people.AuthToken;
import onsite.app.group.people.AuthTokenStore;
import onsite.app.group.people.MemberStore;
import onsite.app.platform.schedule.Assignment;
import onsite.app.platform.schedule.AssignmentStore;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.web.Role;
import onsite.exercise.ExerciseId;
import onsite.testing.TestPostgreSql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A teacher at a desk, and a member on a phone.
@ExtendWith(Stage.class)
class AssigningTest {
    private static final List<String> OTHER_MISTAKES =
            List.of("counts_from_one.py", "assumes_sorted.py", "skips_last_element.py", "answers_amounts.py");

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

            click(mara, "See who's stuck");
            mara.seeNoBarrier("an assignment's page");
            mara.page().getByLabel("Your comment to Ines").fill("Indices, <b>not</b> values.");
            mara.button("Send").click();
            assertThat(mara.page().locator("#sent")).containsText("Your comment went to 1 person.");
            click(ines.open("/today"), "Read: Two Sum, Mara commented");
            assertThat(ines.page().locator(".comment-text")).hasText("Indices, <b>not</b> values.");
            click(ines, "Comment on line 2 of solution.py");
            ines.seeNoBarrier("a member's code with a comment");
            assertThat(ines.page().getByLabel("Your comment on line 2")).isFocused();
            ines.page().getByLabel("Your comment on line 2").fill("Here?");
            ines.button("Share the submission and send").click();
            assertThat(ines.page().locator("tr.remark .comment-text")).hasText("Here?");
            click(mara.open("/teaching"), "Read: Two Sum, Ines replied");
            assertThat(mara.page().locator("tr.remark .comment-text")).hasText("Here?");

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

    /// Everybody's first two tries are copies of the third, which is really judged.
    @Test
    @Tag("long")
    void aTeacherFindsTheCommonestMistakeAndCommentsOnce(Stage stage, @TempDir Path home) throws Exception {
        String database = TestPostgreSql.newDatabase();
        try (Store store = Store.open(database);
                Onsite onsite = Onsite.forGroup(home, database);
                Visit mara = stage.visit(onsite, Look.WIDE);
                Visit ines = stage.visit(onsite, Look.PHONE)) {
            var task = new Assignment.ExerciseList(List.of(ExerciseId.of("two-sum")));
            new AssignmentStore(store)
                    .add(
                            "Week 1",
                            task,
                            LocalDate.now(ZoneId.systemDefault()).plusDays(3),
                            Instant.now(),
                            Optional.empty());
            signIn(mara, onsite, store, "Mara", Role.TEACHER);
            signIn(ines, onsite, store, "Ines", Role.MEMBER);
            ines.open("/today")
                    .page()
                    .getByLabel("read and comment on the code")
                    .check();
            ines.button("Share").click();
            getStuck(onsite, store, new MemberStore(store).all().getFirst().person(), "finds_itself.py");
            for (int i = 1; i < 30; i++) {
                PersonId person = new MemberStore(store)
                        .add("Student " + i, Role.MEMBER, Instant.now())
                        .person();
                new AssignmentStore(store).setConsent(person, true, Instant.now());
                new AssignmentStore(store).setCodeConsent(person, true, Instant.now());
                getStuck(
                        onsite,
                        store,
                        person,
                        i < 12 ? "finds_itself.py" : OTHER_MISTAKES.get(i % OTHER_MISTAKES.size()));
            }

            assertThat(mara.open("/").page().locator("#topic")).hasText("30 people are stuck on Two Sum");
            mara.page()
                    .waitForCondition(
                            () -> store.number("select count(*) from mistakes") == 30,
                            new Page.WaitForConditionOptions().setTimeout(120_000));
            click(mara, "See who's stuck");
            assertThat(mara.page().locator(".mistake h3").first())
                    .containsText("12 people have code that behaves like a solution that");
            assertThat(mara.page().locator(".mistake")).hasCount(1 + OTHER_MISTAKES.size());
            mara.seeNoBarrier("an assignment's page");
            mara.page().getByLabel("Your comment to all 12").fill("Can an element be its own partner?");
            mara.button("Send").click();
            assertThat(mara.page().locator("#sent")).containsText("Your comment went to 12 people.");

            click(ines.open("/today"), "Read: Two Sum, Mara commented");
            assertThat(ines.page().locator(".comment-text")).hasText("Can an element be its own partner?");
            ines.seeNoBarrier("a member's shared code");
            click(ines, "Open the exercise");
            ines.shown("Code").write("Python", Onsite.submission("two-sum", "accepted", "solution.py"));
            ines.submit();
            ines.seeVerdict("Accepted");

            mara.page().reload();
            assertThat(mara.page().locator(".mistake h3").first()).containsText("11 people");
            click(mara, "Everyone's code for Two Sum");
            click(mara, "Ines");
            assertThat(mara.page().locator("#result")).containsText("Accepted");
            assertThat(mara.page().locator("tr.added").first()).isVisible();
            click(mara, "Comment on line 2 of solution.py");
            mara.page().getByLabel("Your comment on line 2").fill("That's it.");
            mara.button("Send").click();
            assertThat(mara.page().locator("tr.remark .comment-text")).hasText("That's it.");
            mara.seeNoBarrier("a member's code with a comment");
        }
    }

    private static void getStuck(Onsite onsite, Store store, PersonId person, String file) throws Exception {
        String token = new AuthTokenStore(store).issue(AuthToken.Kind.TOKEN, person, "", Instant.now());
        String code = Onsite.submission("two-sum", "wrong_answer", file) + "\n# " + person.n();
        var body = Map.of("problem", "two-sum", "language", "python", "source", code);
        var request = HttpRequest.newBuilder(URI.create(onsite.address() + "/api/v1/submissions"))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(new ObjectMapper().writeValueAsString(body)));
        try (var http = HttpClient.newHttpClient()) {
            http.send(request.build(), HttpResponse.BodyHandlers.discarding());
        }
        StoredSubmission judged = store.journal(person)
                .history()
                .lastRun(ExerciseId.of("two-sum"))
                .orElseThrow();
        for (int i = 0; i < 2; i++) {
            SubmissionId copy = SubmissionId.next(judged.at(), new SecureRandom());
            store.inTransaction(GroupScope.EVERYTHING, () -> {
                store.submissions()
                        .accept(
                                person,
                                copy,
                                judged.submission(),
                                judged.scope(),
                                judged.at().minusMillis(1));
                store.submissions().judged(copy, judged.judgement().orElseThrow(), judged.at());
            });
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
