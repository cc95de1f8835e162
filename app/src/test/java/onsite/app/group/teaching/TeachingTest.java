package onsite.app.group.teaching;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import onsite.app.ApiClient;
import onsite.app.TestGroup;
import onsite.app.platform.rounds.InterviewLoopState;
import onsite.app.platform.store.Assignment;
import onsite.app.platform.store.AssignmentStore;
import onsite.app.platform.store.ClassroomStore;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.PracticeEntry;
import onsite.app.platform.store.Role;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoredInterviewTarget;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.web.Html;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A group's server on PostgreSQL, whose clock stands still.
@Tag("slow")
class TeachingTest {
    private static final Instant NOW = LocalDateTime.parse("2027-01-12T12:00")
            .atZone(ZoneId.systemDefault())
            .toInstant();
    private static final LocalDate TODAY = LocalDate.ofInstant(NOW, ZoneId.systemDefault());
    private static final String DUE = TODAY.plusDays(30).toString();
    private static final String PRIVATE = "what only its author may read";

    private static TestGroup group;
    private static Store store;
    private static AssignmentStore assignments;
    private static ApiClient teacher;

    private final Random random = new Random(1);
    private int seconds;

    @BeforeAll
    static void start(@TempDir Path home) {
        group = TestGroup.start(home, Map.of(), Clock.fixed(NOW, ZoneId.systemDefault()));
        store = group.store();
        assignments = new AssignmentStore(store);
        teacher = group.signedIn("Mara", Role.TEACHER);
    }

    @AfterAll
    static void stop() {
        group.close();
    }

    @BeforeEach
    void emptyTheGroup() {
        assignments.dueSince(LocalDate.EPOCH).forEach(old -> assignments.setWithdrawn(old.n(), true));
        var classrooms = new ClassroomStore(store);
        classrooms.all().forEach(old -> classrooms.remove(old.n()));
        store.members().all().stream()
                .filter(member -> !member.name().equals("Mara"))
                .forEach(member -> store.members().remove(member.person()));
    }

    @Test
    void theTeacherSeesWhoIsStuckOnWhatAndMembersSeeTheSame() throws Exception {
        assign("two-sum", "three-sum");
        ApiClient zoe = sharing("Zoe");
        sharing("Émile");
        sharing("Ben");
        sharing("Dana");
        fail("Zoe", "two-sum", 3);
        fail("Émile", "two-sum", 4);
        fail("Ben", "two-sum", 5);
        submit("Ben", "two-sum", Verdict.ACCEPTED);
        fail("Ben", "two-sum", 3);
        fail("Dana", "valid-anagram", 3);

        HttpResponse<String> page = teacher.get("/teaching");
        assertThat(text(page))
                .contains("2 people are stuck on Two Sum", "Both get Wrong Answer on this test")
                .contains("Input nums = [3,3]", "target = 6", "Expected [0,1]")
                .contains("1 done, 2 stuck, nothing yet from 1")
                .contains("Stuck with Wrong Answer: Émile and Zoe");
        assertThat(page.body()).doesNotContain(PRIVATE, "Ben", "Dana", "Anagram");
        assertThat(text(zoe.get("/assignments"))).contains("Two Sum Stuck: Wrong Answer on “twins”", "Nothing yet");
    }

    @Test
    void whatToTalkAboutInClassNamesNobody() throws Exception {
        assign("two-sum");
        sharing("Ada");
        fail("Ada", "two-sum", 3);
        assertThat(text(teacher.get("/teaching")))
                .contains("in class One person is stuck on Two Sum", "Wrong Answer: Ada");
    }

    @Test
    void homeworkIsUpNextUntilItIsDoneOrWithdrawn() throws Exception {
        ApiClient ada = group.signedIn("Ada");
        String usual = upNext(ada);
        long n = assign("trie", "subsets");
        assertThat(upNext(ada)).contains("Exercises, due", "/problems/trie");
        assertThat(upNext(teacher)).doesNotContain("Exercises, due");
        teacher.form("/teaching/" + n + "/withdraw", Map.of());
        assertThat(upNext(ada)).isEqualTo(usual);
        teacher.form("/teaching/" + n + "/restore", Map.of());

        submit("Ada", "trie", Verdict.ACCEPTED);
        assertThat(upNext(ada)).contains("Exercises, due", "/problems/subsets");
        submit("Ada", "subsets", Verdict.ACCEPTED);
        assertThat(upNext(ada)).doesNotContain("Exercises, due");
    }

    @Test
    void anAssignedLessonComesFirstAndIsDoneWithTheRightAnswers() throws Exception {
        assertThat(teacher.get("/teaching/list").body()).contains("lesson:retries", "worked:url-shortener");
        String path = "/teaching/" + assign("worked:url-shortener", "trie", "lesson:retries") + "/finished";
        ApiClient ada = sharing("Ada");
        ada.form("/assignments/completion", Map.of("share", "yes"));
        assertThat(text(ada.get("/assignments"))).contains("1 lesson, 1 exercise and 1 worked design");
        assertThat(upNext(ada)).contains("Lesson: ", "/lesson/retries");

        String first = "Allowing one retry per ten requests";
        ada.form(
                "/lesson/retries/check", Map.of("answer-0", first, "answer-1", "The server has rolled the order back"));
        assertRow(ada, path, "Not finished, 0 of 3 done");

        Map<String, String> right = Map.of("answer-0", first, "answer-1", "The order may exist now, later, or never");
        ada.form("/lesson/retries/check", right);
        group.signedIn("Silent").form("/lesson/retries/check", right);
        assertRow(ada, path, "Not finished, 1 of 3 done");
        assertThat(text(teacher.get("/teaching"))).contains("1 done");
        assertThat(upNext(ada)).contains("/problems/trie");
    }

    @Test
    void aWorkedDesignIsDoneWhenItIsMarkedAsReadNotWhenItIsOpened() throws Exception {
        assign("worked:url-shortener");
        ApiClient ada = sharing("Ada");
        String page = "/worked/url-shortener";
        assertThat(upNext(ada)).contains(page);

        ada.form(page + "/open", Map.of());
        assertThat(text(teacher.get("/teaching"))).contains("1 working on it");
        assertThat(text(ada.get(page))).containsOnlyOnce("Mark as read");

        ada.form(page + "/open", Map.of("read", "yes"));
        ada.form(page + "/open", Map.of());
        assertThat(text(teacher.get("/teaching"))).contains("1 done");
        assertThat(text(ada.get(page))).doesNotContain("Mark as read");
        assertThat(upNext(ada)).doesNotContain(page);
    }

    @Test
    void aPlanComesBeforeHomeworkUntilItsLastWeek() throws Exception {
        String due = "/teaching/" + assign("trie") + "/due";
        ApiClient ada = group.signedIn("Ada");
        ada.form("/plan", Map.of("company", "meta", "date", DUE, "hours", "1", "language", "go"));
        teacher.form(due, Map.of("due", TODAY.plusDays(8).toString()));
        assertThat(upNext(ada)).doesNotContain("Exercises, due");
        teacher.form(due, Map.of("due", TODAY.plusDays(7).toString()));
        assertThat(upNext(ada)).contains("Exercises, due");
    }

    /// The HTML of the first panel on Today.
    private static String upNext(ApiClient person) throws Exception {
        String page = person.get("/today").body();
        int start = page.indexOf("<main");
        return page.substring(start, page.indexOf("</section>", start));
    }

    @Test
    void aNewTeacherIsNotAskedWhereTheyInterview() throws Exception {
        assertThat(location(group.signedIn("Carl", Role.ADMINISTRATOR).get("/")))
                .isEqualTo("/teaching");
        assertThat(location(group.signedIn("Ada").get("/"))).isEqualTo("/welcome");
    }

    @Test
    void whoeverDoesNotAgreeLeavesNoTraceOnThePage() throws Exception {
        assign("two-sum", "drill:every-other-customer");
        long plan = assign("plan", Map.of("hours", "2"));
        assign("loop", Map.of("company", "startups", "seed", "7"));
        sharing("Ada");
        fail("Ada", "two-sum", 3);
        ApiClient silent = group.signedIn("Silent");
        ApiClient refusing = group.signedIn("Refusing");
        String before = text(teacher.get("/teaching"));

        answer(refusing, "no");
        for (Map.Entry<String, ApiClient> each :
                Map.of("Silent", silent, "Refusing", refusing).entrySet()) {
            fail(each.getKey(), "two-sum", 3);
            finish(each.getKey(), "drill:every-other-customer");
            each.getValue().form("/assignments/" + plan + "/plan", Map.of());
            each.getValue().form("/mocks", Map.of("company", "startups", "level", "senior", "seed", "7"));
        }
        assertThat(text(teacher.get("/teaching"))).isEqualTo(before);
        assertThat(assignments.shared().people()).containsExactly(person("Ada"));

        answer(refusing, "yes");
        assertThat(text(teacher.get("/teaching")))
                .contains("Ada and Refusing", "1 done, nothing yet from 1", "1 person uses this plan")
                .contains("1 working on it, nothing yet from 1 person.");
        answer(refusing, "no");
        assertThat(text(teacher.get("/teaching"))).isEqualTo(before);
    }

    @Test
    void consentIsAskedWithTheFirstAssignmentAndOnlyOnce() throws Exception {
        ApiClient ada = group.signedIn("Ada");
        String question = "Let your teachers see";
        assertThat(text(ada.get("/today"))).doesNotContain(question, "Assignments");
        long n = assign("two-sum");
        assertThat(location(ada.get("/"))).isEqualTo("/today");
        assertThat(text(ada.get("/today"))).contains(question, "If you agree, Mara", "Start");
        assertThat(text(teacher.get("/today"))).doesNotContain(question);
        assertThat(ada.form("/assignments/consent", Map.of()).statusCode()).isEqualTo(422);
        answer(ada, "no");
        assertThat(text(ada.get("/today"))).contains("1 exercise").doesNotContain(question);

        assertThat(ada.form("/teaching/" + n + "/withdraw", Map.of()).statusCode())
                .isEqualTo(403);
        assertThat(ada.get("/teaching").statusCode()).isEqualTo(403);
        teacher.form("/teaching/" + n + "/withdraw", Map.of());
        assertThat(text(ada.get("/today"))).doesNotContain("1 exercise");
        teacher.form("/teaching/" + n + "/restore", Map.of());
        assertThat(text(ada.get("/today"))).contains("1 exercise");
    }

    @Test
    void onlyAnAcceptedSubmissionForTheLastStageIsDone() throws Exception {
        assign("lab:unique-ids", "two-sum");
        ApiClient ada = sharing("Ada");
        fail("Ada", "lab:unique-ids-stage-1", 3);
        assertThat(text(ada.get("/assignments"))).contains("Stuck: Wrong Answer Two Sum");
        submit("Ada", "lab:unique-ids-stage-2", Verdict.ACCEPTED);
        fail("Ada", "lab:unique-ids-stage-2", 3);
        fail("Ada", "lab:unique-ids", 2);
        run("Ada", "two-sum", Verdict.ACCEPTED, new TestScope.Samples(), later());
        finish("Ada", "two-sum");
        assertThat(text(teacher.get("/teaching"))).contains("1 working on it Two Sum 1 working on it");
        submit("Ada", "lab:unique-ids", Verdict.ACCEPTED);
        assertThat(text(teacher.get("/teaching"))).contains("1 done Two Sum 1 working on it");
    }

    @Test
    void earlierSolutionsCountButEarlierFailuresDoNot() throws Exception {
        sharing("Ada");
        Instant yesterday = NOW.minus(Duration.ofDays(1));
        for (int i = 0; i < 3; i++) {
            run("Ada", "two-sum", Verdict.WRONG_ANSWER, new TestScope.All(), yesterday);
        }
        run("Ada", "subsets", Verdict.ACCEPTED, new TestScope.All(), yesterday);
        // With an older assignment, the page reads older runs.
        var old = new Assignment.ExerciseList(List.of(ExerciseId.of("trie")));
        assignments.add("Overdue", old, TODAY.minusDays(14), NOW.minus(Duration.ofDays(20)), Optional.empty());
        assignments.add("Over", old, TODAY.minusDays(15), NOW.minus(Duration.ofDays(20)), Optional.empty());
        assign("two-sum", "subsets");
        assertThat(text(teacher.get("/teaching")))
                .contains("Two Sum Nothing yet from 1", "Subsets 1 done", "Overdue Was due")
                .doesNotContain("Over Was due");
    }

    @Test
    void anAnswerThatWasTakenBackIsNotDone() throws Exception {
        assign("drill:every-other-customer");
        sharing("Ada");
        PracticeEntry done = finish("Ada", "drill:every-other-customer");
        assertThat(text(teacher.get("/teaching"))).contains("1 done");
        journal("Ada").done().takeBack(done, later());
        assertThat(text(teacher.get("/teaching"))).contains("Nothing yet from 1");
    }

    @Test
    void anAssignedPlanReplacesAnotherOnlyAfterAsking() throws Exception {
        String path = "/assignments/" + assign("plan", Map.of("company", "google", "hours", "2")) + "/plan";
        assertThat(location(sharing("Ben").form(path, Map.of("seen", "")))).isEqualTo("/today");
        assertThat(target("Ben").minutesADay()).isEqualTo(120);

        ApiClient ada = sharing("Ada");
        ada.form(
                "/plan",
                Map.of(
                        "company", "meta",
                        "date", TODAY.plusDays(9).toString(),
                        "hours", "1",
                        "language", "go"));
        StoredInterviewTarget own = target("Ada");
        assertThat(location(ada.form(path, Map.of("seen", "")))).isEqualTo(path);
        assertThat(location(ada.form(path, Map.of("seen", "1")))).isEqualTo(path);
        assertThat(text(ada.get(path))).contains("Your plan Meta, senior", "plan Google, senior");
        assertThat(target("Ada")).isEqualTo(own);
        assertThat(text(teacher.get("/teaching"))).contains("1 person uses").doesNotContain("Meta");

        ada.form(path, Map.of("seen", String.valueOf(own.at().toEpochMilli())));
        assertThat(target("Ada").company()).contains(new Slug("google"));
        assertThat(target("Ada").date()).hasToString(DUE);
        assertThat(target("Ada").minutesADay()).isEqualTo(60);
        assertThat(target("Ada").languages()).containsExactly(Language.GO);
        assertThat(text(teacher.get("/teaching"))).contains("2 people use this plan");
        assertThat(text(ada.get("/today"))).contains("days to Google").doesNotContain("Use this plan");
    }

    @Test
    void aLoopIsDoneWhileEveryRoundHasEnded() throws Exception {
        assign("loop", Map.of("company", "startups", "seed", "7"));
        ApiClient ada = sharing("Ada");
        ada.form("/mocks", Map.of("company", "startups", "level", "senior", "seed", "8"));
        assertThat(text(teacher.get("/teaching"))).contains("Nothing yet from 1 person.");
        String path = location(ada.form("/mocks", Map.of("company", "startups", "level", "senior", "seed", "7")));
        assertThat(ada.get("/today").body()).contains("href=\"" + path + "\">Continue");
        String round = "";
        for (int n = 1; n <= loop(path).loop().rounds().size(); n++) {
            assertThat(text(teacher.get("/teaching"))).contains("1 working on it.");
            ada.form(path + "/rounds/" + n, Map.of());
            round = "/interview/session/" + loop(path).rounds().get(n);
            ada.form(round + "/end", Map.of());
        }
        assertThat(text(teacher.get("/teaching"))).contains("1 done.");
        ada.form(round + "/resume", Map.of());
        assertThat(text(teacher.get("/teaching"))).contains("1 working on it.");
    }

    @Test
    void aRefusedFormSaysWhyAndKeepsWhatWasEntered() throws Exception {
        HttpResponse<String> past = teacher.form(
                "/teaching/list", Map.of("title", "Week 3", "due", "2026-01-05", "exercise", "problem:trie"));
        assertThat(past.statusCode()).isEqualTo(422);
        assertThat(past.body()).contains("2026-01-05 is in the past", "Week 3", "value=\"problem:trie\" checked");
        Map.of(
                        "list", "Choose a list, or check exercises",
                        "plan", "Enter the hours per day",
                        "loop", "Choose a company")
                .forEach((type, sentence) ->
                        assertThat(refused(type, Map.of("due", DUE))).contains(sentence));
        assertThat(refused("list", Map.of("due", DUE, "exercise", "story:mine")))
                .contains("no longer exists");
        assertThat(refused("plan", Map.of("due", TODAY.toString(), "hours", "0.1")))
                .contains("at least one day", "isn't enough");
        assertThat(assignments.dueSince(LocalDate.EPOCH)).isEmpty();
        assertThat(assign("two-sum")).as("sent twice").isEqualTo(assign("two-sum"));
    }

    @Test
    void anotherDueDateKeepsWhatPeopleDid() throws Exception {
        String path = "/teaching/" + assign("two-sum") + "/due";
        sharing("Ada");
        fail("Ada", "two-sum", 3);
        assertThat(text(teacher.form(path, Map.of("due", "2026-01-05")))).contains("in the past");
        teacher.form(path, Map.of("due", "tomorrow"));
        assertThat(text(teacher.get("/teaching"))).contains("Due tomorrow", "Wrong Answer: Ada");
    }

    @Test
    void onlyItsClassGetsAnAssignment() throws Exception {
        ApiClient ada = sharing("Ada");
        ApiClient ben = sharing("Ben");
        String monday = classOf("Monday", "Ada");
        String friday = classOf("Friday", "Ben");
        assertThat(teacher.form("/teaching/classes", Map.of("name", "monday")).statusCode())
                .isEqualTo(422);
        for (String n : List.of(monday, friday)) {
            var fields = Map.of("due", DUE, "exercise", "problem:trie", "class", n);
            assertThat(location(teacher.form("/teaching/list", fields))).isEqualTo("/teaching?class=" + n);
        }
        teacher.form("/teaching/plan", Map.of("due", DUE, "level", "senior", "hours", "2", "class", monday));
        long plan = assignments.dueSince(TODAY).getLast().n();
        fail("Ada", "trie", 3);
        fail("Ben", "trie", 3);

        assertThat(text(ada.get("/assignments")))
                .contains("for Monday", "Study plan")
                .doesNotContain("for Friday");
        assertThat(ben.form("/assignments/" + plan + "/plan", Map.of()).statusCode())
                .isEqualTo(404);
        assertThat(text(teacher.get("/teaching?class=" + friday)))
                .contains("Wrong Answer: Ben")
                .doesNotContain("Ada", "Study plan");
        assertThat(text(teacher.get("/teaching")))
                .contains("for Monday", "for Friday")
                .doesNotContain("Ada and Ben");
        assertThat(text(teacher.get("/teaching/" + plan + "/finished")))
                .contains("Ada")
                .doesNotContain("Ben");

        teacher.form(
                "/teaching/classes/" + friday + "/unenroll",
                Map.of("person", "" + person("Ben").n()));
        assertThat(upNext(ben)).doesNotContain("Exercises, due");
        assertThat(upNext(ada)).contains("Exercises, due");
        teacher.form("/teaching/classes/" + monday + "/delete", Map.of("confirmation", "Monday"));
        assertThat(text(ada.get("/assignments"))).contains("Nothing is assigned");
        assertThat(refused("list", Map.of("due", DUE, "exercise", "problem:trie", "class", monday)))
                .contains("This class doesn't exist");
    }

    @Test
    void aRosterEnrollsMembersAndInvitesTheOthersOnce() throws Exception {
        store.members().setPassword(person("Ada"), "ada@x.example", "");
        store.members().setPassword(person("Cy Wu"), "private@x.example", "");
        ApiClient cy = group.signedIn("Cy Wu");
        person("Ben Díaz");
        String n = classOf("Roster");
        String path = "/teaching/classes/" + n + "/roster";
        var roster = Map.of("names", """
                Email;Last name;First name
                ada@x.example;Byron;Ada
                ben@x.example;Diaz;Ben
                cy@x.example;Wu;Cy
                dee@x.example;Ray;Dee""");
        HttpResponse<String> page = teacher.form(path, roster);
        assertThat(text(page)).contains("Added from the group: Ada and Ben Díaz.");
        List<String> links = Pattern.compile("/join/\\w+")
                .matcher(page.body())
                .results()
                .map(MatchResult::group)
                .toList();
        assertThat(links).hasSize(2);
        assertThat(text(teacher.form(path, roster)))
                .contains("2 people were already invited")
                .doesNotContain("/join/");

        teacher.form(links.getFirst(), Map.of("enroll", "yes"));
        assertThat(text(cy.get(links.getFirst()))).contains("to the class Roster", "Join the class as Cy Wu");
        cy.form(links.getFirst(), Map.of("enroll", "yes"));
        assertThat(group.nobody().get(links.getFirst()).statusCode()).isEqualTo(404);
        group.nobody()
                .form(
                        links.getLast(),
                        Map.of("name", "Dee", "email", "dee@x.example", "password", "correct horse battery staple"));
        assertThat(text(teacher.get("/teaching/classes/" + n)))
                .contains("4 people", "Cy Wu", "Dee")
                .doesNotContain("Invited");
    }

    @Test
    void aClassOfOneDoesntRevealWhatItsMemberHides() throws Exception {
        ApiClient ada = sharing("Ada");
        String n = classOf("Alone", "Ada");
        teacher.form("/teaching/list", Map.of("due", DUE, "exercise", "problem:trie", "class", n));
        String before = text(teacher.get("/teaching?class=" + n));
        assertThat(before).contains("1 person shares only where they're stuck.");

        submit("Ada", "trie", Verdict.ACCEPTED);
        assertThat(text(teacher.get("/teaching?class=" + n))).isEqualTo(before);

        ada.form("/assignments/completion", Map.of("share", "yes"));
        assertThat(text(teacher.get("/teaching?class=" + n))).contains("1 done").doesNotContain("shares only");
    }

    @Test
    void anInvitationReservesItsNameUntilItsNoLongerNeeded() throws Exception {
        String path = "/teaching/classes/" + classOf("Reserved");
        var roster = Map.of("names", "Jonas Müller\nSam Ito\nUma Rao");
        List<String> links = Pattern.compile("/join/\\w+")
                .matcher(teacher.form(path + "/roster", roster).body())
                .results()
                .map(MatchResult::group)
                .toList();
        var form = Map.of("name", "jonas muller", "email", "j@x.example", "password", "correct horse battery staple");

        assertThat(text(group.nobody().form(links.get(1), form))).contains("Somebody was invited under this name");
        assertThat(text(group.signedIn("Ada").form("/account/name", form))).contains("Somebody was invited");
        assertThat(group.nobody().form(links.getFirst(), form).statusCode()).isEqualTo(303);

        person("Uma Rao");
        teacher.form(path + "/roster", roster);
        assertThat(group.nobody().get(links.getLast()).statusCode()).isEqualTo(404);
    }

    @Test
    void namesakesOnARosterEachGetAnInvitation() throws Exception {
        person("Sam Lee");
        var roster = Map.of("names", "Sam Lee, one@x.example\nSam Lee, two@x.example");
        assertThat(text(teacher.form("/teaching/classes/" + classOf("Twins") + "/roster", roster)))
                .containsPattern("one@x.example http.* two@x.example http")
                .doesNotContain("Added from the group");
    }

    @Test
    void whoHasFinishedNeedsItsOwnConsentAndMembersSeeTheSameRow() throws Exception {
        String path = "/teaching/" + assign("two-sum", "trie") + "/finished";
        ApiClient ada = sharing("Ada");
        submit("Ada", "two-sum", Verdict.ACCEPTED);
        assertRow(ada, path, "Not shared");
        ada.form("/assignments/completion", Map.of("share", "yes"));
        assertRow(ada, path, "Not finished, 1 of 2 done");
        submit("Ada", "trie", Verdict.ACCEPTED);
        assertRow(ada, path, "Finished, 2 of 2 done");

        group.signedIn("=1+1;@\"x\"").form("/assignments/consent", Map.of("share", "no", "completion", "yes"));
        group.signedIn("Zoë").form("/assignments/consent", Map.of("share", "yes", "completion", "yes"));
        assertThat(teacher.get(path + ".csv").body().lines())
                .containsExactlyInAnyOrder(
                        "\ufeff\"Name\",\"Status\",\"Exercises done\",\"Exercises assigned\"",
                        "\"'=1+1;'@\"\"x\"\"\",\"Not shared\",\"\",\"\"",
                        "\"Ada\",\"Finished\",\"2\",\"2\"",
                        "\"Zoë\",\"Not finished\",\"0\",\"2\"");

        ada.form("/assignments/completion", Map.of("share", "no"));
        assertRow(ada, path, "Not shared");
        ada.form("/assignments/completion", Map.of("share", "yes"));
        answer(ada, "no");
        assertRow(ada, path, "Not shared");
        answer(ada, "yes");
        assertRow(ada, path, "Not shared");
    }

    private static void assertRow(ApiClient ada, String path, String words) throws Exception {
        assertThat(text(teacher.get(path))).contains("Ada " + words);
        assertThat(text(ada.get("/assignments"))).contains("Ada: " + words);
    }

    /// @return its number
    private static String classOf(String name, String... members) throws Exception {
        String path = location(teacher.form("/teaching/classes", Map.of("name", name)));
        for (String member : members) {
            teacher.form(path + "/enroll", Map.of("person", "" + person(member).n()));
        }
        return path.substring("/teaching/classes/".length());
    }

    @Test
    void morePeopleNeedNoMoreQueries() throws Exception {
        assign("two-sum", "drill:every-other-customer");
        assign("plan", Map.of("hours", "2"));
        assign("loop", Map.of("company", "startups", "seed", "7"));
        assertThat(queriesWithMore(1)).isEqualTo(queriesWithMore(30));
    }

    private long queriesWithMore(int people) throws Exception {
        for (int i = 0; i < people; i++) {
            String name = "Person " + people + "." + i;
            assignments.setConsent(person(name), true, NOW);
            fail(name, "two-sum", 3);
        }
        // The fewest of several, because the server also reads in the background.
        long fewest = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) {
            long before = store.queries();
            teacher.get("/teaching");
            fewest = Math.min(fewest, store.queries() - before);
        }
        return fewest;
    }

    private static String refused(String type, Map<String, String> fields) {
        try {
            return text(teacher.form("/teaching/" + type, fields));
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static long assign(String... exercises) throws Exception {
        var body = new StringBuilder("due=" + DUE);
        for (String exercise : exercises) {
            body.append("&exercise=").append(ExerciseId.of(exercise).text());
        }
        return assigned(teacher.send(teacher.to("/teaching/list")
                .POST(BodyPublishers.ofString(body.toString()))
                .header("Content-Type", "application/x-www-form-urlencoded")));
    }

    private static long assign(String type, Map<String, String> more) throws Exception {
        Map<String, String> fields = new HashMap<>(Map.of("due", DUE, "level", "senior"));
        fields.putAll(more);
        return assigned(teacher.form("/teaching/" + type, fields));
    }

    private static long assigned(HttpResponse<String> response) {
        assertThat(location(response)).isEqualTo("/teaching");
        return assignments.dueSince(TODAY).getLast().n();
    }

    private static ApiClient sharing(String name) throws Exception {
        ApiClient member = group.signedIn(name);
        answer(member, "yes");
        return member;
    }

    private static void answer(ApiClient member, String share) throws Exception {
        assertThat(location(member.form("/assignments/consent", Map.of("share", share))))
                .isEqualTo("/assignments");
    }

    private static PersonId person(String name) {
        return group.member(name, Role.MEMBER).person();
    }

    private static Journal journal(String name) {
        return store.journal(person(name));
    }

    private static StoredInterviewTarget target(String name) {
        return journal(name).entries(JournalEntryKind.TARGET).only().orElseThrow();
    }

    private static InterviewLoopState loop(String path) {
        var id = new SessionId(path.substring("/mocks/".length()));
        return InterviewLoopState.of(journal("Ada").sessions().of(id)).orElseThrow();
    }

    private Instant later() {
        return NOW.plusSeconds(++seconds);
    }

    private PracticeEntry finish(String name, String exercise) {
        PracticeEntry done = PracticeEntry.rated(ExerciseId.of(exercise), Rating.AGAIN, Duration.ofMinutes(9), later());
        journal(name).done().add(done);
        return done;
    }

    private void fail(String name, String exercise, int times) {
        for (int i = 0; i < times; i++) {
            submit(name, exercise, Verdict.WRONG_ANSWER);
        }
    }

    private void submit(String name, String exercise, Verdict verdict) {
        run(name, exercise, verdict, new TestScope.All(), later());
    }

    private void run(String name, String exercise, Verdict verdict, TestScope scope, Instant at) {
        ExerciseId id = ExerciseId.of(exercise);
        var submission =
                new Submission(id, Language.JAVA, new TreeMap<>(Map.of("Solution.java", PRIVATE)), Optional.empty());
        var failure = new Judgement.Failure(
                "twins",
                Optional.of("[[3,3],6]"),
                Optional.of("[0,1]"),
                Optional.of(PRIVATE),
                Optional.empty(),
                PRIVATE,
                Optional.empty());
        var judgement = new Judgement(
                verdict,
                id,
                Language.JAVA,
                0,
                0,
                Optional.of(failure).filter(_ -> verdict != Verdict.ACCEPTED),
                List.of(),
                List.of(),
                Optional.empty(),
                Judgement.Timings.NONE,
                0,
                "");
        SubmissionId run = SubmissionId.next(at, random);
        PersonId person = person(name);
        store.inTransaction(GroupScope.EVERYTHING, () -> {
            store.submissions().accept(person, run, submission, scope, at);
            store.submissions().judged(run, judgement, at);
        });
    }

    private static String location(HttpResponse<String> response) {
        return response.headers().firstValue("Location").orElseGet(() -> text(response));
    }

    /// What people read between the navigation and the end of the page.
    private static String text(HttpResponse<String> response) {
        String body = response.body();
        String main = body.substring(Math.max(0, body.indexOf("<main")));
        return new Html(main.replace("<", " <")).plain().replaceAll("\\s+", " ");
    }

    @Test
    void aLongClassNameIsRefusedWithTheLimit() throws Exception {
        HttpResponse<String> page = teacher.form("/teaching/classes", Map.of("name", "x".repeat(5_000)));

        assertThat(page.statusCode()).isEqualTo(422);
        assertThat(text(page)).contains("at most 80 characters");
        assertThat(new ClassroomStore(store).all()).isEmpty();
    }
}
