package onsite.app.group.teaching;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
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
import java.util.concurrent.atomic.AtomicLong;
import onsite.app.ApiClient;
import onsite.app.TestGroup;
import onsite.app.group.people.ClassroomStore;
import onsite.app.group.people.MemberStore;
import onsite.app.platform.html.Html;
import onsite.app.platform.schedule.AssignmentStore;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.web.Role;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// A group's server on PostgreSQL with one teacher. Its clock stands still, and every test starts without members.
abstract class TeachingFixture {
    static final Instant NOW = LocalDateTime.parse("2027-01-12T12:00")
            .atZone(ZoneId.systemDefault())
            .toInstant();
    static final LocalDate TODAY = LocalDate.ofInstant(NOW, ZoneId.systemDefault());
    static final String DUE = TODAY.plusDays(30).toString();
    static final String PRIVATE = "what only its author may read";

    static TestGroup group;
    static Store store;
    static AssignmentStore assignments;
    static ApiClient teacher;

    private static final AtomicLong SEEDS = new AtomicLong();

    /// No id comes twice, as in real life.
    private final Random random = new Random(SEEDS.incrementAndGet());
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
        assignments.dueSince(LocalDate.EPOCH).forEach(old -> assignments.withdraw(old.n(), NOW));
        var classrooms = new ClassroomStore(store);
        classrooms.all().forEach(old -> classrooms.remove(old.n()));
        new MemberStore(store)
                .all().stream()
                        .filter(member -> !member.name().equals("Mara"))
                        .forEach(member -> new MemberStore(store).remove(member.person()));
    }

    /// The HTML of the first panel on Today.
    static String upNext(ApiClient person) throws Exception {
        return Jsoup.parse(person.get("/today").body())
                .expectFirst("main section")
                .outerHtml();
    }

    static String refused(String type, Map<String, String> fields) {
        try {
            return text(teacher.form("/teaching/" + type, fields));
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    static long assign(String... exercises) throws Exception {
        var body = new StringBuilder("due=" + DUE);
        for (String exercise : exercises) {
            body.append("&exercise=").append(ExerciseId.of(exercise).text());
        }
        return assigned(teacher.send(teacher.to("/teaching/list")
                .POST(BodyPublishers.ofString(body.toString()))
                .header("Content-Type", "application/x-www-form-urlencoded")));
    }

    static long assign(String type, Map<String, String> more) throws Exception {
        Map<String, String> fields = new HashMap<>(Map.of("due", DUE, "level", "senior"));
        fields.putAll(more);
        return assigned(teacher.form("/teaching/" + type, fields));
    }

    private static long assigned(HttpResponse<String> response) {
        assertThat(location(response)).isEqualTo("/teaching");
        return assignments.dueSince(TODAY).getLast().n();
    }

    static ApiClient sharing(String name) throws Exception {
        ApiClient member = group.signedIn(name);
        answer(member, "yes");
        return member;
    }

    static void answer(ApiClient member, String share) throws Exception {
        assertThat(location(member.form("/assignments/consent", Map.of("share", share))))
                .isEqualTo("/assignments");
    }

    static PersonId person(String name) {
        return group.member(name, Role.MEMBER).person();
    }

    Instant later() {
        return NOW.plusSeconds(++seconds);
    }

    void fail(String name, String exercise, int times) {
        for (int i = 0; i < times; i++) {
            submit(name, exercise, Verdict.WRONG_ANSWER);
        }
    }

    SubmissionId submit(String name, String exercise, Verdict verdict) {
        return run(name, exercise, verdict, new TestScope.All(), later());
    }

    SubmissionId run(String name, String exercise, Verdict verdict, TestScope scope, Instant at) {
        return run(name, exercise, verdict, scope, at, PRIVATE, "[[3,3],6]");
    }

    SubmissionId run(
            String name, String exercise, Verdict verdict, TestScope scope, Instant at, String code, String input) {
        ExerciseId id = ExerciseId.of(exercise);
        var submission =
                new Submission(id, Language.JAVA, new TreeMap<>(Map.of("Solution.java", code)), Optional.empty());
        var failure = new Judgement.Failure(
                "twins",
                Optional.of(input),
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
                verdict == Verdict.ACCEPTED ? Optional.empty() : Optional.of(failure),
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
        return run;
    }

    static String location(HttpResponse<String> response) {
        return response.headers().firstValue("Location").orElseGet(() -> text(response));
    }

    /// What people read between the navigation and the end of the page.
    static String text(HttpResponse<String> response) {
        String body = response.body();
        String main = body.substring(Math.max(0, body.indexOf("<main")));
        return new Html(main.replace("<", " <")).plain().replaceAll("\\s+", " ");
    }
}
