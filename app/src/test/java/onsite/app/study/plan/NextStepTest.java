package onsite.app.study.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.ApiClient;
import onsite.app.FeatureRegistry;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.rounds.MockRoundHistory;
import onsite.app.platform.store.PracticeEntry;
import onsite.app.platform.store.Store;
import onsite.app.platform.terminal.Terminal;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every page names the same next step, and the step opens where it can be done.
@Tag("slow")
class NextStepTest {
    private static final String PANEL = "(?s)<section class=\"next\\b.*?";

    @TempDir
    private Path home;

    private final MovedClock clock = new MovedClock();
    private Server server;
    private ApiClient api;
    private CommandContext context;

    @BeforeEach
    void start() throws Exception {
        clock.setLocal("2026-11-09T12:00");
        context = new CommandContext(
                Terminal.of(System.out, System.err, false, false, Map.of()),
                Map.of("ONSITE_HOME", home.toString()),
                home,
                TestContent.FEW,
                Optional.empty(),
                clock,
                FeatureRegistry.ALL);
        server = Server.start(context, 0);
        api = new ApiClient(server.address());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aNewcomerStartsWithTwoSumEverywhere() throws Exception {
        assertThat(everywhere()).isEqualTo("Two Sum");
        assertThat(page("/problems")).contains("Start here");
        assertThat(page("/progress")).doesNotContain("not ready", "<dd>0</dd>", "0 in 10");
    }

    @Tag("long")
    @Test
    void theResultOfASolvedProblemNamesWhatTodayNames() throws Exception {
        plan("meta", 42);
        String body = ApiClient.body("two-sum", "python", ApiClient.SOLUTION);
        String id =
                ApiClient.json(api.post("/api/v1/submissions", body)).path("id").asText();

        assertThat(everywhere("/submissions/" + id, "/plan")).isNotEqualTo("Two Sum");
    }

    @Tag("long")
    @Test
    void anAnsweredQuestionNamesWhatTodayNames() throws Exception {
        String question = "/questions/made-a-mistake";
        assertThat(title("/today")).isEqualTo("Two Sum");
        assertThat(page(question)).doesNotContain("Up next");

        api.form(question + "/done", Map.of("times", "0", "rating", "3", "minutes", "5"));

        assertThat(everywhere(question)).isEqualTo("Two Sum");
        assertThat(page("/progress")).contains("Only practice so far").doesNotContainIgnoringCase("on track");
    }

    @Tag("long")
    @Test
    void aPlannedMockRoundStartsFromThePanelAndItsDebriefNamesTheStepAfterIt() throws Exception {
        plan("meta", 14);
        finish("problem:two-sum");
        for (int day = 0; day < 14 && !title("/today").startsWith("Mock round"); day++) {
            clock.pass(Duration.ofDays(1));
        }
        assertThat(everywhere()).isEqualTo("Mock round: Coding");

        String round = begin(find(page("/today"), PANEL + "name=\"type\" value=\"(.*?)\""));
        clock.pass(Duration.ofMinutes(30));
        api.form(round + "/end", Map.of());
        api.form(round + "/predict", Map.of("guess", "strong-yes"));

        assertThat(everywhere(round)).doesNotStartWith("Mock round");
    }

    @Tag("long")
    @Test
    void onTheDayOfTheInterviewEveryPageWishesGoodLuckAndThenPracticeGoesOn() throws Exception {
        plan("meta", 7);
        clock.pass(Duration.ofDays(7));
        assertThat(everywhere()).isEqualTo("Good luck!");

        clock.pass(Duration.ofDays(1));
        assertThat(everywhere()).isEqualTo("Two Sum");
    }

    @Tag("long")
    @Test
    void onADayOffTodayOffersWhatTheOtherPagesName() throws Exception {
        api.form("/plan", Map.of("date", in(30), "hours", "2", "off", "MONDAY"));

        assertThat(page("/today")).contains("Day off", "Up next: " + title("/progress") + ".");
        assertThat(title("/practice")).isEqualTo(title("/progress"));
    }

    @Tag("long")
    @Test
    void practiceOffersSomethingThatFitsTheMinutes() throws Exception {
        plan("meta", 42);
        for (int minutes : List.of(10, 25, 45, 60)) {
            String needed = find(page("/practice?minutes=" + minutes), PANEL + "<span>(\\d+) min");
            assertThat(Integer.parseInt(needed)).isBetween(1, minutes);
        }
        assertThat(title("/practice?minutes=60")).isEqualTo(title("/today"));
    }

    @Tag("long")
    @Test
    void aListOffersAnExerciseOfItsKind() throws Exception {
        assertThat(address("/practice/kata")).startsWith("/kata/");
        assertThat(address("/practice/object")).startsWith("/object/");
        assertThat(address("/questions")).startsWith("/questions/");
    }

    @Tag("long")
    @Test
    void anInterviewAmongTheApplicationsDecidesEvenIfTheListWasMadeBefore() throws Exception {
        assertThat(page("/today")).doesNotContain("Typical at");
        String application = location(api.form("/applications", Map.of("company", "Uber", "role", "SRE")))
                .replaceFirst(".*changed=", "/applications/");
        api.form(application, Map.of("company", "Uber", "next", "interview", "date", in(7)));

        everywhere();
        assertThat(page("/today")).contains("Typical at Uber");
    }

    @Tag("long")
    @Test
    void aDeletedExerciseLeavesTheList() throws Exception {
        api.form("/plan/exercises", Map.of("name", "Maze", "difficulty", "easy", "minutes", "20"));
        String own = find(page("/plan"), "href=\"/own/(\\w+)\"");
        api.form("/own/" + own + "/done", Map.of("times", "0", "rating", "1", "minutes", "20"));
        clock.pass(Duration.ofDays(3));
        assertThat(page("/today")).contains("Maze");

        api.form("/plan/exercises/" + own + "/remove", Map.of());

        assertThat(page("/today")).doesNotContain("Maze");
    }

    @Tag("long")
    @Test
    void everySortOfPlannedStepOpensWhereItCanBeDone() throws Exception {
        Map<String, String> examples = new HashMap<>();
        Set<String> rounds = new TreeSet<>();
        Set<String> loops = new TreeSet<>();
        for (var company : context.loadContent().interview().companies().keySet()) {
            plan(company.text(), 140);
            Pattern.compile("<li>\\s*<a href=\"(/([a-z]+)[^\"]*)\"><span class=\"name\"")
                    .matcher(page("/plan"))
                    .results()
                    .forEach(step -> {
                        examples.putIfAbsent(step.group(2), step.group(1));
                        if (step.group(1).startsWith("/mocks?company=")) {
                            loops.add(step.group(1));
                        } else if (step.group(2).equals("mocks")) {
                            rounds.add(step.group(1).replace("/mocks?round=", ""));
                        }
                    });
        }
        Map<String, String> tools = new HashMap<>(Map.of(
                "problems", "id=\"submit\"",
                "kata", "id=\"submit\"",
                "object", "id=\"submit\"",
                "lab", "id=\"submit\"",
                "design", "name=\"level\"",
                "questions", "role=\"timer\"",
                "review", "class=\"card-face\"",
                "mocks", "action=\"/mocks/single\""));
        tools.put("squash", "id=\"submit\"");
        tools.put("integration", "id=\"submit\"");
        tools.put("sql", "id=\"submit\"");
        tools.put("reviews", "name=\"language\"");
        tools.put("drill", "Talk it through");
        tools.put("stories", "<textarea");
        assertThat(examples.keySet()).containsExactlyInAnyOrderElementsOf(tools.keySet());
        for (var example : examples.entrySet()) {
            assertThat(page(example.getValue())).contains(tools.get(example.getKey()));
        }
        assertThat(loops).isNotEmpty();
        for (String loop : loops) {
            assertThat(page(loop)).contains("action=\"/mocks\"", "value=\"" + loop.replaceAll(".*=", "") + "\"");
        }
        for (String type : rounds) {
            clock.pass(Duration.ofMinutes(1));
            assertThat(begunFor(type)).as(type).isEqualTo(type);
        }
    }

    /// Starts a round as the panel does, and returns the type that it turned out to have.
    private String begunFor(String type) throws Exception {
        String room = begin(type);
        if (room.startsWith("/design/")) {
            return RoundType.DESIGN.id();
        }
        api.form(room + "/end", Map.of());
        try (Store store = Store.open(context.home().database())) {
            return new MockRoundHistory(store.journal().sessions())
                    .all()
                    .getLast()
                    .plan()
                    .type()
                    .id();
        }
    }

    /// The step that Today, Progress, Practice and some more pages agree on.
    private String everywhere(String... more) throws Exception {
        String today = title("/today");
        assertThat(title("/progress")).as("Progress").isEqualTo(today);
        assertThat(title("/practice")).as("Practice").isEqualTo(today);
        for (String path : more) {
            assertThat(title(path)).as(path).isEqualTo(today);
        }
        return today;
    }

    private String title(String path) throws Exception {
        return find(page(path), PANEL + "<h2 class=\"title\"[^>]*>(.*?)</h2>");
    }

    private String address(String path) throws Exception {
        return find(page(path), PANEL + "href=\"(.*?)\"");
    }

    private String page(String path) throws Exception {
        HttpResponse<String> response = api.get(path);
        if (response.statusCode() / 100 == 3) {
            return page(location(response));
        }
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return response.body();
    }

    private static String find(String page, String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(page);
        assertThat(found.find()).as(pattern + " in " + page).isTrue();
        return found.group(1);
    }

    private String begin(String type) throws Exception {
        return location(api.form("/mocks/single", Map.of("type", type)));
    }

    private String location(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isBetween(301, 307);
        return response.headers().firstValue("Location").orElseThrow().replace(api.address(), "");
    }

    private String in(int days) {
        return LocalDate.ofInstant(clock.instant(), ZoneId.systemDefault())
                .plusDays(days)
                .toString();
    }

    private void plan(String company, int days) throws Exception {
        clock.pass(Duration.ofSeconds(1));
        location(api.form("/plan", Map.of("company", company, "date", in(days), "hours", "3")));
    }

    private void finish(String exercise) {
        try (Store store = Store.open(context.home().database())) {
            Duration spent = Duration.ofMinutes(9);
            store.journal()
                    .done()
                    .add(PracticeEntry.rated(ExerciseId.of(exercise), Rating.GOOD, spent, clock.instant()));
        }
    }

    @Tag("long")
    @Test
    void aPlannedProblemTakesAsLongAsItsPageSays() throws Exception {
        plan("meta", 42);

        assertThat(page(address("/today"))).contains("<span>" + find(page("/today"), PANEL + "(\\d+ min)") + "</span>");
    }

    @Tag("long")
    @Test
    void everyDayOfThePlanShowsTheMinutesOfTheLists() throws Exception {
        plan("meta", 42);
        String lists = page("/problems") + page("/questions");
        Pattern row = Pattern.compile(
                "<li>\\s*<a (href=\"/(?:problems|questions)/[^\"]+\")>.*<small>(?!Review<).*>(\\d+) min");

        assertThat(row.matcher(page("/plan")).results())
                .anyMatch(step -> step.group(1).contains("/problems/"))
                .anyMatch(step -> step.group(1).contains("/questions/"))
                .allSatisfy(step -> assertThat(find(lists, "(?s)<li[^>]*>\\s*<a " + step.group(1) + ".*?(\\d+) min<"))
                        .as(step.group(1))
                        .isEqualTo(step.group(2)));
    }

    @Tag("long")
    @Test
    void theCountOfSystemsSaysThatItCountsDesigns() throws Exception {
        finish("design:news-feed");

        assertThat(find(page("/systems"), "id=\"count\"[^>]*>(.*?)<")).matches("1 of \\d+ designs done");
    }

    @Tag("long")
    @Test
    void aResultIsMarkedAsOldFromTheNextDayOn() throws Exception {
        api.post("/api/v1/submissions", ApiClient.body("two-sum", "python", ApiClient.SOLUTION));
        assertThat(page("/problems/two-sum")).contains("\"submittedBeforeToday\":false");

        clock.pass(Duration.ofDays(1));
        assertThat(page("/problems/two-sum")).contains("\"submittedBeforeToday\":true");
    }

    @Tag("long")
    @Test
    void theTileOfCardsAddsUpToTheCardsThatOpen() throws Exception {
        assertThat(page("/practice")).containsPattern("\\d<span class=\"unseen\"> cards<");
        String card = find(page("/review"), "name=\"card\" value=\"(.*?)\"");
        api.form("/review", Map.of("card", card, "rating", "1", "seen", "0"));
        clock.pass(Duration.ofDays(1));

        assertThat(page("/practice")).contains("<small>1 due, 10 new<");
        assertThat(page("/practice/card")).contains("11 cards", "1 due, 10 new.");
    }
}
