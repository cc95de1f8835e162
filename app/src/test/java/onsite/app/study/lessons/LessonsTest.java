package onsite.app.study.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.Ran;
import onsite.app.RecordedVersion;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.command.CommandContext;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Lessons and worked designs, through their forms.
class LessonsTest {
    private static final String QUIZ = """
            ```check
            - ask: First?
              right: Yes, one
              wrong: [{say: a, reply: Not a.}, {say: b, reply: Not b.}, {say: c, reply: Not c.}]
            - ask: Second?
              right: Yes, two
              wrong: [{say: a, reply: Never a.}, {say: b, reply: Never b.}, {say: c, reply: Never c.}]
            ```
            """;

    /// The block starts on line 5.
    private static final String SIMULATED = """
            # Slow queries

            Queues grow.

            ```simulate
            design: failures/retry-storm.yaml
            with: {run: {duration: 100s}, components: {db: {queue: 50}}}
            during: 80s to 100s
            ask: What fails?
            expect: {calls to db: 600/s}
            ```

            The spoiler.

            """;

    private static final String JUDGED = """
            # Pairs

            Look first.

            ```java
            class Solution { int[] twoSum(int[] nums, int target) { return new int[] {0, 0}; } }
            ```

            ```judge
            exercise: two-sum
            input: nums = [3, 4], target = 7
            expect: {returns: "[0, 0]", verdict: wrong-answer}
            ```

            """;

    @TempDir
    private Path home;

    @TempDir
    private static Path content;

    private CommandContext context;
    private Server server;
    private ApiClient api;

    @BeforeAll
    static void start() throws Exception {
        for (String folder : List.of(
                "failures",
                "designs/url-shortener",
                "problems/two-sum",
                "problems/valid-anagram",
                "problems/subsets")) {
            copy(folder);
        }
        write("lessons/queues.md", SIMULATED + QUIZ + "\n## Practice\n\n[Subsets](/problems/subsets)\n");
        write(
                "lessons/pairs.md",
                JUDGED + QUIZ + "\n## Practice\n\n[Anagrams](/problems/valid-anagram), [Two Sum](/problems/two-sum)\n");
        write(
                "lessons/wrong.md",
                (SIMULATED.replace("600/s", "60/s") + JUDGED.replace("[0, 0]\"", "[0, 1]\"")
                        + "```calculate\nday = 24 * 60 | 1,400\n```\n"));
        write(
                "lessons/links.md",
                "# Links\n\n[Gone](/lab/gone)\n\n" + QUIZ + "\n## Practice\n\n[Shorten](/design/url-shortener)\n");
        write("designs/url-shortener/worked.md", "# Design a shortener\n\nLinks get short. Use a counter.\n");
    }

    @BeforeEach
    void serve() throws Exception {
        context = TestContext.of(home, content, System.out, Clock.systemUTC());
        server = Server.start(context, 0);
        api = new ApiClient(server);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static void copy(String folder) throws IOException {
        try (Stream<Path> files = Files.walk(TestContent.ALL.resolve(folder))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                write(TestContent.ALL.relativize(file).toString(), Files.readString(file));
            }
        }
    }

    private static void write(String file, String text) throws IOException {
        Files.createDirectories(content.resolve(file).getParent());
        Files.writeString(content.resolve(file), text);
    }

    private String page(String address) throws Exception {
        return RecordedVersion.readable(api.get(address).body());
    }

    private String sent(String address, Map<String, String> fields) throws Exception {
        var response = api.form(address, fields);
        assertThat(response.statusCode()).as(response.body()).isIn(200, 303);
        return response.headers().firstValue("Location").orElse(response.body());
    }

    /// Whether the page hides the text below the prediction on line 5.
    private static boolean isRestHidden(String html) {
        return Jsoup.parse(html).expectFirst("#after-5").hasAttr("hidden");
    }

    @Test
    void theTextBelowAPredictionUnfoldsWithItsRun() throws Exception {
        String folded = api.get("/lesson/queues").body();
        assertThat(folded).contains("What fails?");
        assertThat(isRestHidden(folded)).isTrue();
        assertThat(isRestHidden(api.get("/lesson/queues?all").body())).isFalse();

        String ran = sent("/lesson/queues/run", Map.of("line", "5", "predicted", "<b>all</b>"));

        assertThat(isRestHidden(ran)).isFalse();
        assertThat(ran).contains("&lt;b&gt;all", "queue: 50");
        assertThat(Jsoup.parse(ran).select("dt:contains(Calls to db) + dd").text())
                .containsPattern("^(59|60)\\d/s");
        assertThat(api.form("/lesson/queues/run", Map.of("line", "6")).statusCode())
                .isEqualTo(404);
    }

    @Test
    void onlyTwoRightAnswersSkipALesson() throws Exception {
        assertThat(page("/problems/subsets")).contains("New to this? Slow queries");
        assertThat(page("/lesson/queues?check")).contains("First?").doesNotContain("Queues grow.");

        assertThat(sent("/lesson/queues/check?check", Map.of("answer-0", "Yes, one", "answer-1", "b")))
                .contains("Never b.", "Queues grow.")
                .doesNotContain("finished this lesson");
        assertThat(sent("/lesson/queues/check?check", Map.of())).doesNotContain("finished this lesson");
        assertThat(page("/problems/subsets")).contains("New to this?");

        assertThat(sent("/lesson/queues/check?check", Map.of("answer-0", "Yes, one", "answer-1", "Yes, two")))
                .contains("finished this lesson");
        assertThat(page("/problems/subsets")).doesNotContain("New to this?");
        assertThat(page("/lessons")).containsPattern("Done: ?Slow queries");
    }

    @Test
    void aLessonIsOfferedForItsPracticeButNotForWhatItSolves() throws Exception {
        assertThat(page("/problems/valid-anagram")).contains("New to this? Pairs");
        assertThat(page("/problems/two-sum")).doesNotContain("New to this?");
        assertThat(page("/search?q=pairs")).contains("Lesson: Pairs");
    }

    @Test
    void thePlanPutsALessonBeforeItsFirstExercise() throws Exception {
        String date = LocalDate.now(Clock.systemUTC()).plusDays(20).toString();
        api.form("/plan", Map.of("date", date, "hours", "3", "level", "junior"));

        assertThat(page("/plan"))
                .containsOnlyOnce("Lesson: Links")
                .contains("Lesson: Links I know this 10 min Design a URL shortener");
    }

    @Test
    void whoeverReadsTheWorkedDesignFirstGetsNoVote() throws Exception {
        assertThat(page("/worked/url-shortener"))
                .contains("gives the interview away")
                .doesNotContain("Use a counter.");
        assertThat(page("/search?q=counter")).doesNotContain("Use a counter");
        sent("/worked/url-shortener/open", Map.of());
        assertThat(page("/worked/url-shortener")).contains("Use a counter.");

        String room = sent("/design/url-shortener", Map.of("level", "junior"));
        assertThat(api.get("/worked/url-shortener").statusCode()).isEqualTo(409);
        assertThat(debrief(room)).contains("You read the worked design first", "Read a worked design");
        assertThat(page("/mocks")).doesNotContain("Strong no", "not graded yet");

        assertThat(debrief(sent("/design/url-shortener", Map.of("level", "junior"))))
                .doesNotContain("You read the worked design first");
    }

    private String debrief(String room) throws Exception {
        sent(room + "/go", Map.of("step", "estimate"));
        sent(
                room + "/draw",
                Map.of(
                        "text",
                        "components: {web: {kind: service, machines: 2, calls: [links]}, links: {kind: database, machines: 2}}"));
        sent(room + "/end", Map.of());
        return page(room);
    }

    @Test
    @Tag("slow")
    void judgedCodeIsNoSubmission() throws Exception {
        assertThat(RecordedVersion.readable(sent("/lesson/pairs/run", Map.of("line", "9"))))
                .contains("Wrong Answer", "This code returns [0,0]", "Correct code returns [0,1]");
        assertThat(page("/submissions")).contains("Submit your first solution");
    }

    @Test
    @Tag("slow")
    void theContentCheckNamesTheLineOfEveryFalseClaim() throws Exception {
        Ran ran =
                Ran.of(context.environment(), home, content, Clock.systemUTC(), _ -> 0, "content", "check", "lesson:");

        assertThat(ran.out())
                .contains(
                        "✓ lesson:pairs",
                        "✓ lesson:queues",
                        "lessons/wrong.md:5: calls to db is ",
                        "with seed 3, not 60/s",
                        "lessons/wrong.md:23: in Java, returns is “[0,0]”, not “[0, 1]”",
                        "lessons/wrong.md:30: day is 1,440, not 1,400",
                        "a lesson needs one check block",
                        "Its link to /lab/gone fails with status 404.",
                        "2 passed, 2 failed");
    }
}
