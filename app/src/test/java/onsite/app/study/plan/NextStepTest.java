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
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import onsite.app.ApiClient;
import onsite.app.Patterns;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockRoundHistory;
import onsite.app.platform.store.Store;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.RoundType;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Today and the page after a success name the same next step, other pages don't repeat it, and the step opens where it
/// can be done.
@Tag("slow")
class NextStepTest {
    @TempDir
    private Path home;

    private final MovedClock clock = new MovedClock();
    private Server server;
    private ApiClient api;
    private CommandContext context;

    @BeforeEach
    void start() throws Exception {
        clock.setLocal("2026-11-09T12:00");
        context = TestContext.of(home, System.out, clock);
        server = Server.start(context, 0);
        api = new ApiClient(server.address());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aNewcomerStartsWithTwoSum() throws Exception {
        assertThat(nextStep()).isEqualTo("Two Sum");
        assertThat(page("/problems")).contains("Start here");
        assertThat(page("/progress")).doesNotContain("not ready", "0 in 10");
        assertThat(select("/progress", "dd").eachText()).doesNotContain("0");
    }

    @Tag("long")
    @Test
    void theResultOfASolvedProblemNamesWhatTodayNames() throws Exception {
        plan("meta", 42);
        String body = ApiClient.body("two-sum", "python", ApiClient.SOLUTION);
        String id =
                ApiClient.json(api.post("/api/v1/submissions", body)).path("id").asText();

        assertThat(nextStep("/submissions/" + id)).isNotEqualTo("Two Sum");
    }

    @Tag("long")
    @Test
    void anAnsweredQuestionNamesWhatTodayNames() throws Exception {
        String question = "/questions/made-a-mistake";
        assertThat(title("/today")).isEqualTo("Two Sum");
        assertThat(page(question)).doesNotContain("Up next");

        api.form(question + "/done", Map.of("times", "0", "rating", "3", "minutes", "5"));

        assertThat(nextStep(question)).isEqualTo("Two Sum");
        assertThat(page("/progress")).contains("Only practice so far").doesNotContainIgnoringCase("on track");
    }

    @Tag("long")
    @Test
    void aPlannedMockRoundStartsFromThePanelAndItsDebriefNamesTheStepForItsWeakness() throws Exception {
        plan("meta", 14);
        finish("problem:two-sum");
        for (int day = 0; day < 14 && !title("/today").startsWith("Mock round"); day++) {
            clock.pass(Duration.ofDays(1));
        }
        assertThat(nextStep()).isEqualTo("Mock round: Coding");

        String round = begin(panel("/today").expectFirst("[name=type]").val());
        clock.pass(Duration.ofMinutes(30));
        api.form(round + "/end", Map.of());

        assertThat(nextStep()).doesNotStartWith("Mock round");
        assertThat(title(round)).isEqualTo("Another round, on a new question");
    }

    @Tag("long")
    @Test
    void onTheDayOfTheInterviewTodayWishesGoodLuckAndThenPracticeGoesOn() throws Exception {
        plan("meta", 7);
        clock.pass(Duration.ofDays(7));
        assertThat(nextStep()).isEqualTo("Meta interview");
        assertThat(api.get("/today").body()).contains("Good luck!");

        clock.pass(Duration.ofDays(1));
        assertThat(nextStep()).isEqualTo("Two Sum");
    }

    @Tag("long")
    @Test
    void onADayOffTodayOffersWhatPracticeSuggests() throws Exception {
        api.form("/plan", Map.of("date", in(30), "hours", "2", "off", "MONDAY"));

        assertThat(panel("/today").text()).contains("Day off", "Up next: " + title("/practice?minutes=60") + ".");
    }

    @Tag("long")
    @Test
    void practiceOffersSomethingThatFitsTheMinutes() throws Exception {
        plan("meta", 42);
        for (int minutes : List.of(10, 25, 45, 60)) {
            String note = panel("/practice?minutes=" + minutes)
                    .select(".eyebrow span")
                    .text();
            String needed = Patterns.find("^(\\d+) min", note);
            assertThat(Integer.parseInt(needed)).isBetween(1, minutes);
        }
        assertThat(title("/practice?minutes=60")).isEqualTo(title("/today"));
    }

    @Test
    void practiceUsesRememberedMinutesOnlyIfTheyLeadToAnotherStepThanToday() throws Exception {
        plan("meta", 42);

        assertThat(practiceRemembering(60).select("section.next, [name=minutes][checked]"))
                .isEmpty();
        assertThat(practiceRemembering(10).expectFirst("section.next h2.title").text())
                .isNotEqualTo(nextStep());
    }

    private Document practiceRemembering(int minutes) throws Exception {
        return Jsoup.connect(api.address() + "/practice")
                .cookie("onsite.minutes", String.valueOf(minutes))
                .get();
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

        nextStep();
        assertThat(page("/today")).contains("Typical at Uber");
    }

    @Tag("long")
    @Test
    void aDeletedExerciseLeavesTheList() throws Exception {
        api.form("/plan/exercises", Map.of("name", "Maze", "difficulty", "easy", "minutes", "20"));
        String own =
                Patterns.find("/own/(\\w+)", select("/plan", "a[href^=/own/]").attr("href"));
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
            for (String step :
                    select("/plan", "li > a[href^=/]:has(> .name:first-child)").eachAttr("href")) {
                String sort = Patterns.find("^/([a-z]+)", step);
                examples.putIfAbsent(sort, step);
                if (step.startsWith("/mocks?company=")) {
                    loops.add(step);
                } else if (sort.equals("mocks")) {
                    rounds.add(step.replace("/mocks?round=", ""));
                }
            }
        }
        Map<String, String> tools = new HashMap<>(Map.of(
                "problems", "#submit",
                "kata", "#submit",
                "object", "#submit",
                "lab", "#submit",
                "design", "[name=level]",
                "questions", "[role=timer]",
                "review", ".card-face",
                "mocks", "form[action=/mocks/ready]"));
        tools.put("squash", "#submit");
        tools.put("integration", "#submit");
        tools.put("sql", "#submit");

        tools.put("drill", "li:contains(The pager rings)");
        tools.put("stories", "#story-form textarea");
        assertThat(examples.keySet()).containsExactlyInAnyOrderElementsOf(tools.keySet());
        for (var example : examples.entrySet()) {
            assertThat(select(example.getValue(), Objects.requireNonNull(tools.get(example.getKey()))))
                    .as(example.getValue())
                    .isNotEmpty();
        }
        assertThat(loops).isNotEmpty();
        for (String loop : loops) {
            assertThat(select(loop, "form[action=/mocks] [name=company]").eachAttr("value"))
                    .contains(loop.replaceAll(".*=", ""));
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
            return new MockRoundHistory(new MockEventLog(store.journal()))
                    .all()
                    .getLast()
                    .plan()
                    .type()
                    .id();
        }
    }

    /// The step on Today. Checks that the given pages name it too, and that the overviews name none.
    private String nextStep(String... more) throws Exception {
        String today = title("/today");
        for (String path : List.of("/progress", "/practice", "/roadmap", "/submissions")) {
            assertThat(select(path, "section.next")).as(path).isEmpty();
        }
        assertThat(page("/plan")).doesNotContain("Up next");
        for (String path : more) {
            assertThat(title(path)).as(path).isEqualTo(today);
        }
        return today;
    }

    private String title(String path) throws Exception {
        return panel(path).expectFirst("h2.title").text();
    }

    private String address(String path) throws Exception {
        return panel(path).expectFirst("a").attr("href");
    }

    private Element panel(String path) throws Exception {
        return Jsoup.parse(page(path)).expectFirst("section.next");
    }

    private Elements select(String path, String selector) throws Exception {
        return Jsoup.parse(page(path)).select(selector);
    }

    private String page(String path) throws Exception {
        HttpResponse<String> response = api.get(path);
        if (response.statusCode() / 100 == 3) {
            return page(location(response));
        }
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return response.body();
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
            new PracticeEntryLog(store.journal())
                    .add(PracticeEntry.rated(ExerciseId.of(exercise), Rating.GOOD, spent, clock.instant()));
        }
    }

    @Tag("long")
    @Test
    void aPlannedProblemTakesAsLongAsItsPageSays() throws Exception {
        plan("meta", 42);

        String planned = Patterns.find("\\d+ min", panel("/today").text());
        assertThat(select(address("/today"), "#problem-facts span").eachText()).contains(planned);
    }

    @Tag("long")
    @Test
    void everyDayOfThePlanShowsTheMinutesOfTheLists() throws Exception {
        plan("meta", 42);
        Document lists = Jsoup.parse(page("/problems") + page("/questions"));
        Elements steps = select("/plan", "#weeks li:not(.done) > a[href~=^/(problems|questions)/]")
                .not(":has(> small:matchesOwn(^(Review|Rehearsal)$))");

        assertThat(steps.eachAttr("href"))
                .anyMatch(address -> address.startsWith("/problems/"))
                .anyMatch(address -> address.startsWith("/questions/"));
        for (Element step : steps) {
            Element listed = lists.expectFirst("li > a[href='" + step.attr("href") + "']");
            assertThat(listed.expectFirst("span:matchesOwn(^\\d+ min$)").text())
                    .as(step.attr("href"))
                    .isEqualTo(step.expectFirst(".time").text());
        }
    }

    @Tag("long")
    @Test
    void theCountOfSystemsSaysThatItCountsDesigns() throws Exception {
        finish("design:news-feed");

        assertThat(select("/systems", "#count").text()).matches("1 of \\d+ designs done");
    }

    @Test
    void theProblemTabAndAFailedResultLinkToTheHints() throws Exception {
        assertThat(select("/problems/two-sum", "#panel-statement a[href=#interview]")
                        .text())
                .isEqualTo("Stuck? See the hints");
        assertThat(select("/problems/two-sum", "#panel-result .failed a[href=#interview]")
                        .text())
                .isEqualTo("See the hints");
    }

    @Tag("long")
    @Test
    void anAcceptedResultSaysWhenTheProblemComesBack() throws Exception {
        api.post("/api/v1/submissions", ApiClient.body("two-sum", "python", ApiClient.SOLUTION));

        String sentence = select("/problems/two-sum", "#comes-back").text();
        assertThat(sentence).matches("You'll see this problem again in \\d+ days\\.");
        String submission =
                "/submissions/" + select("/problems/two-sum", "#result").attr("data-id");
        assertThat(select(submission + "/result", "#comes-back").text()).isEqualTo(sentence);
        assertThat(select(submission, "main").text()).containsOnlyOnce(sentence);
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
        String tally = ".tiles a[href=/practice/card] small";
        assertThat(select("/practice", tally).text()).containsPattern("\\d cards$");
        String card = select("/review", "[name=card]").val();
        api.form("/review", Map.of("card", card, "rating", "1", "seen", "0"));
        clock.pass(Duration.ofDays(1));

        assertThat(select("/practice", tally).text()).startsWith("1 due, 10 new");
        assertThat(page("/practice/card")).contains("11 cards", "1 due, 10 new.");
    }
}
