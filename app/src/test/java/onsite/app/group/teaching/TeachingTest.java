package onsite.app.group.teaching;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.ApiClient;
import onsite.app.group.people.MemberStore;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.rounds.InterviewLoopState;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.schedule.Assignment;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.Role;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Assignments, and what the teacher learns about them.
@Tag("slow")
class TeachingTest extends TeachingFixture {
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
                .contains("2 people are stuck on Two Sum", "Both get Wrong Answer on the same input")
                .contains("Input nums = [3,3]", "target = 6", "Expected [0,1]")
                .contains("1 done, 2 stuck, nothing yet from 1")
                .contains("Stuck with Wrong Answer: Émile and Zoe");
        String nonce = Jsoup.parse(page.body()).select("[name=csp-nonce]").attr("content"); // random letters
        assertThat(page.body().replace(nonce, "")).doesNotContain(PRIVATE, "Ben", "Dana", "Anagram");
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

        assertThat(location(ada.form(page + "/open", Map.of("read", "yes")))).isEqualTo(page + "?all#read");
        ada.form(page + "/open", Map.of());
        assertThat(text(teacher.get("/teaching"))).contains("1 done");
        assertThat(text(ada.get(page))).contains("Back to Today").doesNotContain("Mark as read");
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

    @Test
    void theEditorSendsNoMemberToSetupForAModel() throws Exception {
        assertThat(text(sharing("Ada").get("/problems/two-sum")))
                .contains("Ask the tutor")
                .doesNotContain("in Setup");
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
        assertThat(AssignmentProgressQueries.shared(assignments).people()).containsExactly(person("Ada"));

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
        new PracticeEntryLog(journal("Ada")).takeBack(done, later());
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
        assertThat(text(ada.get("/today")))
                .contains("days to Meta", "Then Google")
                .doesNotContain("Use this plan");
    }

    @Test
    void aPlansDueDateIsNoInterviewAndMembersSeeWhenItMoves() throws Exception {
        long plan = assign("plan", Map.of("hours", "2"));
        ApiClient ada = sharing("Ada");
        ada.form("/assignments/" + plan + "/plan", Map.of("seen", ""));
        assertThat(text(ada.get("/today"))).contains("30 days to get ready").doesNotContain("to your interview");
        assertThat(text(ada.get("/plan"))).doesNotContain("until your interview");

        teacher.form(
                "/teaching/" + plan + "/due", Map.of("due", TODAY.plusDays(40).toString()));
        assertThat(text(ada.get("/today")))
                .contains("Your plan ends on a different date. Due on February 21.", "Use this date")
                .doesNotContain("Use this plan");
    }

    @Test
    void aLoopIsDoneOnceEveryRoundHasEnded() throws Exception {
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
        assertThat(text(teacher.get("/teaching"))).contains("1 done.");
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
        assertThat(teacher.get(path + ".csv").body().lines().map(line -> line.replaceFirst(",\"[^\"]*\"$", "")))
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

    @Test
    void aRowOfTheCsvKeepsItsIdWhenTheNameChanges() throws Exception {
        String path = "/teaching/" + assign("two-sum") + "/finished.csv";
        ApiClient ada = sharing("Ada");
        Member member = group.member("Ada", Role.MEMBER);
        assertThat(text(ada.get("/assignments"))).contains("next to your name and member ID");
        String before = teacher.get(path).body();

        new MemberStore(store).setName(member.person(), "Ada King");

        assertThat(before).contains("\"Member ID\"", "\"Ada\"", member.id());
        assertThat(teacher.get(path).body()).isEqualTo(before.replace("\"Ada\"", "\"Ada King\""));
    }

    private static void assertRow(ApiClient ada, String path, String words) throws Exception {
        assertThat(text(teacher.get(path))).contains("Ada " + words);
        assertThat(text(ada.get("/assignments"))).contains("Ada: " + words);
    }

    @Test
    void morePeopleNeedNoMoreQueries() throws Exception {
        assign("two-sum", "drill:every-other-customer");
        assign("plan", Map.of("hours", "2"));
        assign("loop", Map.of("company", "startups", "seed", "7"));
        assertThat(queriesWithMore(1)).isEqualTo(queriesWithMore(30));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/today", "/problems", "/questions", "/roadmap", "/problems/two-sum"})
    void aPageDoesNotQueryForEachExercise(String path) throws Exception {
        // The fewest of several, because the server also reads in the background.
        long fewest = Long.MAX_VALUE;
        for (String name : List.of("Ada", "Ben", "Zoe")) {
            ApiClient member = group.signedIn(name);
            member.get(path);
            submit(name, "two-sum", Verdict.ACCEPTED);

            long before = store.queries();
            assertThat(member.get(path).statusCode()).isEqualTo(200);
            fewest = Math.min(fewest, store.queries() - before);
        }
        assertThat(fewest).isLessThan(150);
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

    private static Journal journal(String name) {
        return store.journal(person(name));
    }

    private static StoredInterviewTarget target(String name) {
        return journal(name).entries(StoredInterviewTarget.KIND).only().orElseThrow();
    }

    private static InterviewLoopState loop(String path) {
        var id = new SessionId(path.substring("/mocks/".length()));
        return InterviewLoopState.of(new MockEventLog(journal("Ada")).of(id)).orElseThrow();
    }

    private PracticeEntry finish(String name, String exercise) {
        PracticeEntry done = PracticeEntry.rated(ExerciseId.of(exercise), Rating.AGAIN, Duration.ofMinutes(9), later());
        new PracticeEntryLog(journal(name)).add(done);
        return done;
    }
}
