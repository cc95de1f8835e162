package onsite.app.group.teaching;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import onsite.app.ApiClient;
import onsite.app.group.people.ClassroomStore;
import onsite.app.group.people.MemberStore;
import onsite.app.group.sharing.SharedWorkPages;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.schedule.Assignment;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.web.Role;
import onsite.app.platform.web.TrashLink;
import onsite.exercise.ExerciseId;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What a teacher may open of a member's work, and the comments on it.
@Tag("slow")
class TeacherCommentsTest extends TeachingFixture {
    private static final String MARKUP = "Is <b>this</b> right?\n\n    **no** <script>alert(1)</script>";
    private static final Map<String, String> YES = Map.of("share", "yes");
    private static final Map<String, String> NO = Map.of("share", "no");

    @Test
    void aTeacherCommentsOnALineAndTheMemberReadsItFromTodayAndReplies() throws Exception {
        assign("two-sum");
        ApiClient ada = sharingCode("Ada");
        wrong("Ada", "first\nsame");
        SubmissionId second = wrong("Ada", "second\nsame");

        Document code = page(teacher, forTeachers("Ada", second));
        assertThat(code.select("#result").text()).contains("Wrong Answer", "nums = [3,3]");
        assertThat(code.select("tr.removed code").text()).isEqualTo("first");
        assertThat(code.select("tr.added code").text()).isEqualTo("second");
        send(teacher, page(teacher, code.select(".ln a").getLast().attr("href")), MARKUP.replace("\n", "\r\n"));

        Element news = page(ada, "/today").expectFirst(".inbox li");
        assertThat(news.text()).contains("Two Sum", "Mara commented");
        Document own = page(ada, news.expectFirst("a").attr("href"));
        Element remark = own.expectFirst("tr.remark");
        assertThat(own.select("tr:has(+ tr.remark)").text()).isEqualTo("2 same");
        assertThat(remark.expectFirst(".comment-text").wholeText()).isEqualTo(MARKUP);
        assertThat(page(ada, "/today").select(".inbox")).isEmpty();

        send(ada, page(ada, remark.select("a").getLast().attr("href")), "Why?");
        assertThat(page(teacher, "/teaching").select(".inbox").text()).contains("Ada replied");
        assertThat(page(teacher, forTeachers("Ada", second))
                        .select("tr.remark .comment-text")
                        .eachText())
                .hasSize(2)
                .endsWith("Why?");
        assertThat(page(teacher, "/teaching").select(".inbox")).isEmpty();
    }

    @Test
    void anEarlierAgreementDoesNotCoverCodeAndStoppingEndsEverything() throws Exception {
        String assignment = "/teaching/" + assign("two-sum");
        ApiClient ada = group.signedIn("Ada");
        fail("Ada", "two-sum", 2);
        SubmissionId stuck = submit("Ada", "two-sum", Verdict.WRONG_ANSWER);
        SubmissionId other = submit("Ada", "trie", Verdict.WRONG_ANSWER);

        ada.form("/assignments/code", YES);
        assertPrivate("Ada", stuck, assignment);
        ada.form("/assignments/consent", Map.of("share", "yes", "completion", "yes"));
        assertPrivate("Ada", stuck, assignment);

        ada.form("/assignments/code", YES);
        assertOpen("Ada", stuck);
        assertThat(page(teacher, assignment + "/code").select("tbody a").eachAttr("href"))
                .containsExactly(forTeachers("Ada", stuck));
        ada.form("/assignments/code", NO);
        assertPrivate("Ada", stuck, assignment);

        ada.form("/assignments/code", YES);
        send(ada, page(ada, "/shared/" + stuck), "Help");
        ada.form("/shared/" + other + "/share", Map.of());
        answer(ada, "no");
        answer(ada, "yes");
        assertPrivate("Ada", stuck, assignment);
        assertPrivate("Ada", other, assignment);
    }

    @Test
    void sharingCodeCoversOnlyWhatWasAssignedAtTheTime() throws Exception {
        long n = assign("two-sum");
        String assignment = "/teaching/" + n;
        sharingCode("Ada");
        var all = new TestScope.All();
        SubmissionId before = run("Ada", "two-sum", Verdict.WRONG_ANSWER, all, NOW.minusSeconds(1));
        SubmissionId ownInput =
                run("Ada", "two-sum", Verdict.WRONG_ANSWER, new TestScope.Custom(List.of("[[1,2],3]")), later());
        SubmissionId unassigned = submit("Ada", "trie", Verdict.WRONG_ANSWER);
        SubmissionId assigned = wrong("Ada", "mine");

        for (SubmissionId each : List.of(before, ownInput, unassigned)) {
            assertPrivate("Ada", each, assignment);
        }
        Document code = page(teacher, forTeachers("Ada", assigned));
        assertThat(code.select(".reviewed-file code").eachText()).containsExactly("mine");
        assertThat(code.select(".tries")).isEmpty();

        assignments.withdraw(n, later());
        assertPrivate("Ada", assigned, assignment);
        assignments.restore(n, later());
        assertOpen("Ada", assigned);

        assignments.withdraw(n, later());
        SubmissionId meanwhile = wrong("Ada", "meanwhile");
        assignments.restore(n, NOW.plus(Duration.ofDays(1)));
        assertPrivate("Ada", meanwhile, assignment);
    }

    @Test
    void addingSomeoneToAClassShowsNoneOfTheirEarlierCode() throws Exception {
        var classrooms = new ClassroomStore(store);
        long monday = classrooms.add("Monday");
        var task = new Assignment.ExerciseList(List.of(ExerciseId.of("two-sum")));
        assignments.add("Week 1", task, TODAY, NOW, Optional.of(monday));
        sharingCode("Ada");
        fail("Ada", "two-sum", 2);
        SubmissionId earlier = wrong("Ada", "earlier");

        classrooms.enroll(monday, person("Ada"), later());

        assertPrivate(
                "Ada",
                earlier,
                "/teaching/" + assignments.dueSince(TODAY).getFirst().n());
        assertOpen("Ada", wrong("Ada", "later"));
    }

    @Test
    void aMemberSharesOneSubmissionAndTakesItBack() throws Exception {
        ApiClient ada = group.signedIn("Ada");
        SubmissionId first = wrong("Ada", "first");
        SubmissionId second = wrong("Ada", "second");

        String address = page(ada, "/submissions/" + second)
                .expectFirst("a[href^=/shared/]")
                .attr("href");
        ada.form(page(ada, address).expectFirst("#access").attr("action"), Map.of());

        assertThat(page(teacher, "/teaching").select(".inbox").text()).contains("Two Sum", "Ada shared this");
        assertThat(page(teacher, forTeachers("Ada", second))
                        .select(".reviewed-file code")
                        .eachText())
                .containsExactly("second");
        assertPrivate("Ada", first, "/teaching");
        send(teacher, page(teacher, forTeachers("Ada", second)), "Look at the loop.");

        Document shared = page(ada, address);
        ada.form(shared.expectFirst("#access").attr("action"), Map.of());
        assertPrivate("Ada", second, "/teaching");
        assertThat(page(ada, address).text()).contains("Look at the loop.");

        HttpResponse<String> stale = post(ada, shared, "From the old tab");
        assertThat(text(stale)).contains("sending this shares it", "From the old tab");
        assertPrivate("Ada", second, "/teaching");
    }

    @Test
    void aMemberSharesARoundAndTakesItBack() throws Exception {
        ApiClient ada = group.signedIn("Ada");
        String round = location(ada.form("/mocks/single", Map.of("type", "project")));
        ada.form(round + "/answer", Map.of("item", "0", "text", "I built the ledger.", "notes", "yes"));
        ada.form(round + "/end", Map.of());
        var id = new SubmissionId(round.replaceFirst(".*/", ""));
        assertPrivate("Ada", id, "/teaching");

        String address = page(ada, round).expectFirst("a[href^=/shared/]").attr("href");
        send(ada, page(ada, address), "Was that enough?");

        assertThat(page(teacher, "/teaching").select(".inbox").text()).contains("Mock round", "Ada has a question");
        Element line = page(teacher, forTeachers("Ada", id)).expectFirst("tr:contains(I built the ledger.) a");
        send(teacher, page(teacher, line.attr("href")), "Say why.");
        assertThat(page(ada, address).select("tr.remark").text()).contains("Say why.");

        ada.form(address + "/withdraw", Map.of());
        assertPrivate("Ada", id, "/teaching");
    }

    @Test
    void otherTypesOfExerciseShowTheirOwnReport() throws Exception {
        assign("levels:stockroom");
        sharingCode("Ada");
        SubmissionId stage = submit("Ada", "levels:stockroom-stage-1", Verdict.WRONG_ANSWER);

        assertThat(page(teacher, forTeachers("Ada", stage)).text()).contains("Stockroom", "Wrong Answer", PRIVATE);
    }

    @Test
    void everyRouteToSharedWorkIsTriedAsEveryone() throws Exception {
        String assignment = "/teaching/" + assign("two-sum");
        sharingCode("Ada");
        fail("Ada", "two-sum", 2);
        SubmissionId id = submit("Ada", "two-sum", Verdict.WRONG_ANSWER);
        String work = forTeachers("Ada", id);
        String comment = send(teacher, page(teacher, work), "Mine").replaceFirst(".*#comment-", "");
        List<ApiClient> everyone = List.of(
                group.nobody(),
                sharingCode("Ben"),
                group.signedIn("Ada"),
                group.signedIn("Tess", Role.TEACHER),
                group.signedIn("Root", Role.ADMINISTRATOR));

        var allowed = new TreeMap<String, String>();
        allowed.put("GET " + work, "- - - yes yes");
        allowed.put("POST " + work + "/comments", "- - - yes yes");
        allowed.put("GET /teaching/work", "- - - yes yes");
        allowed.put("GET " + assignment, "- - - yes yes");
        allowed.put("GET " + assignment + "/code", "- - - yes yes");
        allowed.put("POST " + assignment + "/comments", "- - - yes yes");
        allowed.put("POST /teaching/comments/" + comment + "/delete", "- - - - -");
        allowed.put("GET /shared/" + id, "- - yes - -");
        for (String action : List.of("comments", "share", "withdraw")) {
            allowed.put("POST /shared/" + id + "/" + action, "- - yes - -");
        }

        for (var route : allowed.entrySet()) {
            List<String> outcomes = new ArrayList<>();
            for (ApiClient who : everyone) {
                String path = route.getKey().split(" ", 2)[1];
                HttpResponse<String> response = route.getKey().startsWith("GET")
                        ? who.get(path)
                        : who.form(path, Map.of("text", "Hello", "run", id.text()));
                assertThat(response.statusCode()).as(route.getKey()).isLessThan(500);
                boolean isRefused = response.statusCode() >= 400
                        || response.headers().firstValue("Location").orElse("").startsWith("/sign-in");
                outcomes.add(isRefused ? "-" : "yes");
            }
            assertThat(String.join(" ", outcomes)).as(route.getKey()).isEqualTo(route.getValue());
        }

        new MemberStore(store).setRole(person("Ada"), Role.TEACHER);
        assertThat(teacher.get(work).statusCode()).isEqualTo(404);
    }

    @Test
    void theTeacherSeesEveryStuckMembersInputOnEveryExercise() throws Exception {
        String assignment = "/teaching/" + assign("trie", "two-sum");
        stuckOn("Ada", "[[1,1],2]");
        stuckOn("Ben", "[[4,5],9]");
        fail("Ben", "trie", 3);
        assertThat(text(teacher.get("/teaching"))).contains("Each of them fails in a different way");

        assertThat(page(teacher, assignment).select(".mistake").eachText())
                .satisfiesExactly(
                        first -> assertThat(first).contains("Ada gets Wrong Answer", "nums = [1,1]"),
                        second -> assertThat(second).contains("Ben gets Wrong Answer", "nums = [4,5]"),
                        third -> assertThat(third).contains("Ben gets Wrong Answer", "twins"));
    }

    @Test
    void oneCommentGoesToEveryoneWithTheSameMistakeAndCanBeUndone() throws Exception {
        String assignment = "/teaching/" + assign("two-sum");
        ApiClient ada = stuckOn("Ada", "[[1,1],2]");
        ApiClient ben = stuckOn("Ben", "[[1,1],2]");
        ApiClient leaving = stuckOn("Cy", "[[1,1],2]");
        ApiClient other = stuckOn("Dee", "[[4,5],9]");
        Document groups = page(teacher, assignment);
        assertThat(groups.expectFirst(".mistake h3").text()).isEqualTo("3 people get Wrong Answer on the same input");
        assertThat(groups.select(".names a")).isEmpty();
        answer(leaving, "no");

        assertThat(text(post(teacher, groups, "x".repeat(10_001)))).contains("up to 10,000 characters", "xxxx");
        Document sent = page(teacher, send(teacher, groups, "Two equal numbers are a pair."));

        assertThat(sent.select("#sent").text()).contains("went to 2 people");
        assertThat(sent.expectFirst(".names").text()).isEqualTo("Ada (has a comment) Ben (has a comment)");
        assertThat(page(ben, "/today").select(".inbox")).hasSize(1);
        assertThat(page(other, "/today").select(".inbox")).isEmpty();
        assertThat(page(leaving, "/today").select(".inbox")).isEmpty();
        Document own = page(ada, page(ada, "/today").expectFirst(".inbox a").attr("href"));
        assertThat(own.text()).contains("Two equal numbers are a pair.", "Share the submission and send");

        teacher.form(sent.expectFirst("#sent").attr("action"), Map.of());
        assertThat(page(ben, "/today").select(".inbox")).isEmpty();
        assertThat(ada.get("/export.json").body()).doesNotContain("Two equal numbers");
        assertThat(page(teacher, assignment).text()).doesNotContain("has a comment");
    }

    @Test
    void commentsAreExportedAndErasedAloneOrWithTheCode() throws Exception {
        assign("two-sum");
        ApiClient ada = sharingCode("Ada");
        SubmissionId id = wrong("Ada", "mine");
        send(teacher, page(teacher, forTeachers("Ada", id)), "Quokka");
        send(ada, page(ada, "/shared/" + id), "Wombat");
        assertThat(ada.get("/export.json").body()).contains("Quokka", "Wombat");

        String delete = page(ada, "/shared/" + id)
                .expectFirst(".line-comment:contains(Wombat) a")
                .attr("href");
        ada.form(delete, Map.of());
        assertThat(page(teacher, forTeachers("Ada", id)).text())
                .contains("Quokka")
                .doesNotContain("Wombat");
        ada.form(delete.replace(TrashLink.DELETE, TrashLink.ERASE), Map.of());
        assertThat(rowsWith("Wombat")).isZero();
        assertThat(rowsWith("Quokka")).isOne();

        ada.form(TrashLink.delete(Erasable.Type.CODE, "problem:two-sum"), Map.of());
        assertThat(teacher.get(forTeachers("Ada", id)).statusCode()).isEqualTo(404);
        assertThat(page(ada, "/assignments").select(".inbox")).isEmpty();
        ada.form(TrashLink.erase(Erasable.Type.CODE, "problem:two-sum"), Map.of());
        assertThat(rowsWith("Quokka")).isZero();
    }

    @Test
    void readingACommentCountsAsOneHintUnlessTheExerciseIsSolved() throws Exception {
        assign("two-sum", "trie");
        ApiClient ada = sharingCode("Ada");
        SubmissionId unsolved = wrong("Ada", "mine");
        SubmissionId solved = submit("Ada", "trie", Verdict.ACCEPTED);
        for (SubmissionId id : List.of(unsolved, solved)) {
            send(teacher, page(teacher, forTeachers("Ada", id)), "Try a map.");
            page(ada, "/shared/" + id);
            page(ada, "/shared/" + id);
        }

        var hints = new HintLog(store.journal(person("Ada")));
        assertThat(hints.conversation(ExerciseId.of("two-sum")))
                .singleElement()
                .matches(hint -> hint.body().counted());
        assertThat(hints.conversation(ExerciseId.of("trie"))).isEmpty();
    }

    @Test
    void aMockRoundHidesCommentsOnItsExercise() throws Exception {
        ApiClient ada = group.signedIn("Ada");
        SubmissionId id = run("Ada", "two-sum", Verdict.WRONG_ANSWER, new TestScope.All(), NOW.minusSeconds(1));
        ada.form("/shared/" + id + "/share", Map.of());
        ada.form("/interview/two-sum", Map.of());

        assertThat(ada.get("/shared/" + id).statusCode()).isEqualTo(409);
        ada.form("/shared/" + id + "/withdraw", Map.of());
        assertPrivate("Ada", id, "/teaching");
    }

    private static long rowsWith(String text) {
        return store.number("select count(*) from entries where body like ?", "%" + text + "%");
    }

    private static ApiClient sharingCode(String name) throws Exception {
        ApiClient member = group.signedIn(name);
        member.form("/assignments/consent", Map.of("share", "yes", "code", "yes"));
        return member;
    }

    private ApiClient stuckOn(String name, String input) throws Exception {
        ApiClient member = sharing(name);
        for (int i = 0; i < 3; i++) {
            run(name, "two-sum", Verdict.WRONG_ANSWER, new TestScope.All(), later(), PRIVATE, input);
        }
        return member;
    }

    private SubmissionId wrong(String name, String code) {
        return run(name, "two-sum", Verdict.WRONG_ANSWER, new TestScope.All(), later(), code, "[[3,3],6]");
    }

    private static String forTeachers(String name, SubmissionId id) {
        return SharedWorkPages.teachersAddress(group.member(name, Role.MEMBER), id.text());
    }

    private static void assertOpen(String name, SubmissionId id) throws Exception {
        assertThat(page(teacher, forTeachers(name, id)).select(".reviewed-file"))
                .isNotEmpty();
    }

    /// No page links to it, and it answers like work that doesn't exist.
    private static void assertPrivate(String name, SubmissionId id, String assignment) throws Exception {
        String address = forTeachers(name, id);
        HttpResponse<String> response = teacher.get(address);
        assertThat(response.statusCode()).isEqualTo(404);
        String unknown = "9".repeat(26);
        assertThat(text(response).replace(id.text(), unknown))
                .isEqualTo(text(teacher.get(forTeachers(name, new SubmissionId(unknown)))));
        assertThat(teacher.form(address + "/comments", Map.of("text", "Hello")).statusCode())
                .isEqualTo(404);
        for (String path : List.of("/teaching", "/teaching/work", assignment, assignment + "/code")) {
            assertThat(teacher.get(path).body()).as(path).doesNotContain(address, PRIVATE);
        }
    }

    private static Document page(ApiClient who, String address) throws Exception {
        HttpResponse<String> response = who.get(address.replaceFirst("#.*", ""));
        assertThat(response.statusCode()).as(address).isEqualTo(200);
        return Jsoup.parse(response.body());
    }

    /// @return where the form leads
    private static String send(ApiClient who, Document page, String text) throws Exception {
        HttpResponse<String> response = post(who, page, text);
        assertThat(response.statusCode()).as(text(response)).isEqualTo(303);
        return location(response);
    }

    private static HttpResponse<String> post(ApiClient who, Document page, String text) throws Exception {
        Element form = page.expectFirst("form#comment");
        String hidden = form.select("input").stream()
                .map(field -> "&" + field.attr("name") + "=" + field.val())
                .collect(Collectors.joining());
        return who.send(who.to(form.attr("action").replaceFirst("#.*", ""))
                .POST(BodyPublishers.ofString("text=" + URLEncoder.encode(text, StandardCharsets.UTF_8) + hidden))
                .header("Content-Type", "application/x-www-form-urlencoded"));
    }
}
