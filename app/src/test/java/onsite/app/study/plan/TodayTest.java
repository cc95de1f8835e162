package onsite.app.study.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.ApiClient;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.RecordedPractice;
import onsite.app.Server;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.registry.LessonEntries;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.Store;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The first visit, and the list that stays until midnight.
@Tag("slow")
class TodayTest {
    @TempDir
    private Path home;

    private final MovedClock clock = new MovedClock();
    private Server server;
    private ApiClient api;
    private CommandContext context;

    @BeforeEach
    void start() throws Exception {
        clock.setLocal("2026-11-09T12:00");
        context = RecordedPractice.surroundings(home, clock, System.out);
        server = Server.start(context, 0);
        api = new ApiClient(server.address());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void interviewIn(int weeks) throws Exception {
        String date = LocalDate.ofInstant(clock.instant(), ZoneId.systemDefault())
                .plusWeeks(weeks)
                .toString();
        var response = api.form("/welcome", Map.of("company", "meta", "date", date, "hours", "2", "language", "go"));
        assertThat(response.statusCode()).isEqualTo(303);
    }

    private Document today() throws Exception {
        return Jsoup.parse(api.get("/today").body());
    }

    /// Names and states, such as `Two Sum now`. Leaves out open lessons, whose rows have no state.
    private List<String> list() throws Exception {
        return today().select("ol.tasks > li[class]").stream()
                .map(row -> (row.select(".name").text() + " " + row.className()).strip())
                .toList();
    }

    private static List<String> names(List<String> list) {
        return list.stream().map(row -> row.replaceFirst(" (done|now)$", "")).toList();
    }

    private void solve(String address) {
        try (Store store = Store.open(context.home().database())) {
            new PracticeEntryLog(store.journal())
                    .add(List.of(new PracticeEntry(
                            "test " + clock.instant(),
                            ExerciseId.of(address),
                            Optional.of(Rating.GOOD),
                            "",
                            Duration.ofMinutes(20),
                            clock.instant())));
        }
    }

    private String nextProblem() throws Exception {
        String address = today().expectFirst("a.primary[href^=/problems/]").attr("href");
        return address.replace("/problems/", "");
    }

    @Test
    void anEmptyFolderOpensWithTheWelcomeUntilThereIsAPlan() throws Exception {
        assertThat(api.get("/").headers().firstValue("Location")).contains("/welcome");
        assertThat(api.get("/welcome").body()).contains("Where are you interviewing?", "Meta");
        assertThat(api.get("/welcome?company=").body()).contains("When is it?");
        assertThat(api.get("/today").body()).contains("When's your interview?", "Up next");

        interviewIn(6);

        assertThat(api.get("/").headers().firstValue("Location")).contains("/today");
        assertThat(today().select(".countdown strong").text()).isEqualTo("42");
        assertThat(today().select(".countdown").text()).contains("days to Meta");
    }

    @Test
    void aDateInThePastIsExplained() throws Exception {
        var response =
                api.form("/welcome", Map.of("company", "meta", "date", "2026-01-01", "hours", "2", "language", "go"));

        assertThat(response.statusCode()).isEqualTo(422);
        assertThat(response.body()).contains("Your interview was on", "When is it?");
        assertThat(Jsoup.parse(response.body()).select("[name=company]").val()).isEqualTo("meta");
    }

    @Test
    void theListStaysUntilMidnight() throws Exception {
        interviewIn(6);
        List<String> morning = list();
        assertThat(morning.getFirst()).endsWith(" now");

        solve(nextProblem());
        clock.pass(Duration.ofMinutes(10));
        List<String> later = list();
        assertThat(names(later)).isEqualTo(names(morning));
        assertThat(later.getFirst()).endsWith(" done");
        assertThat(later.get(1)).endsWith(" now");

        clock.pass(Duration.ofDays(1));
        assertThat(list()).noneMatch(row -> row.endsWith(" done"));
    }

    @Test
    void anotherExerciseTakesThePlaceOfTheNextOne() throws Exception {
        interviewIn(6);
        List<String> before = names(list());

        api.form("/today/another", Map.of());
        List<String> after = names(list());

        assertThat(after).hasSameSizeAs(before).doesNotContain(before.getFirst());
        assertThat(after.subList(1, after.size())).isEqualTo(before.subList(1, before.size()));
        assertThat(names(list())).isEqualTo(after);
    }

    @Test
    void aNewTargetChangesTheListButKeepsWhatIsDone() throws Exception {
        List<String> suggested = names(list());
        solve(nextProblem());
        clock.pass(Duration.ofMinutes(1));

        interviewIn(2);

        assertThat(list()).contains(suggested.getFirst() + " done").hasSizeGreaterThan(1);
    }

    @Test
    void aMockRoundIsCheckedOffByHand() throws Exception {
        interviewIn(2);
        solve("problem:product-except-self");
        try (Store store = Store.open(context.home().database())) { // it would come before the round
            store.journal()
                    .entries(LessonEntries.KIND)
                    .put("lesson:coding-round", new JournalEntryKind.Text(LessonProgress.COUNTED), clock.instant());
        }
        while (!list().getFirst().startsWith("Mock round")) {
            clock.pass(Duration.ofDays(1));
        }
        assertThat(today().select("form").eachAttr("action")).contains("/mocks/ready");
        assertThat(today().select("button").eachText()).contains("Mark as done");

        api.form("/today/finished", Map.of());

        assertThat(list().getFirst()).startsWith("Mock round").endsWith(" done");
        assertThat(list().get(1)).endsWith(" now");
    }

    @Test
    void cardsAreDoneWhenNoneAreDue() throws Exception {
        interviewIn(6);
        assertThat(list()).anyMatch(row -> row.matches("\\d+ cards ?"));
        do { // not every day has cards
            reviewAllCards();
            clock.pass(Duration.ofDays(1));
        } while (list().stream().noneMatch(row -> row.matches("(?i).*cards.*")));

        assertThat(list()).contains("Cards done");
        assertThat(api.get("/today").body()).contains("None due");
    }

    @Test
    void theListLastsUntilFourInTheMorning() throws Exception {
        interviewIn(8);
        String problem = nextProblem();
        clock.setLocal("2026-11-10T03:30");
        solve(problem);
        assertThat(list()).anyMatch(row -> row.endsWith(" done"));
        assertThat(storedLists()).isZero();

        clock.setLocal("2026-11-10T04:00:01");
        assertThat(list()).isNotEmpty().noneMatch(row -> row.endsWith(" done"));
    }

    private void reviewAllCards() throws Exception {
        try (Store store = Store.open(context.home().database())) {
            new PracticeEntryLog(store.journal())
                    .add(context.loadContent().decks().cards().stream()
                            .map(card -> new PracticeEntry(
                                    clock.instant() + " " + card.id(),
                                    ExerciseId.card(card.id()),
                                    Optional.of(Rating.EASY),
                                    "",
                                    Duration.ofSeconds(5),
                                    clock.instant()))
                            .toList());
        }
    }

    private int storedLists() {
        try (Store store = Store.open(context.home().database())) {
            return store.journal()
                    .entries(DailyTodoList.KIND)
                    .all(LocalDate.ofInstant(clock.instant(), ZoneId.systemDefault())
                            .toString())
                    .size();
        }
    }

    @Test
    void onlyANewTargetChangesTheListEvenIfTheClockWasSetBack() throws Exception {
        interviewIn(6);
        clock.pass(Duration.ofMinutes(-30));
        list();
        list();
        assertThat(storedLists()).isEqualTo(1);

        interviewIn(2);
        list();
        assertThat(storedLists()).isEqualTo(2);
    }

    private Document page(String path) throws Exception {
        return Jsoup.parse(api.get(path).body());
    }

    @Test
    void noPageInventsADateUntilThereIsOne() throws Exception {
        for (String company : List.of("", "startups", "meta")) {
            api.form("/welcome", Map.of("company", company, "date", "unknown", "hours", "1", "language", "go"));

            assertThat(today().select(".countdown").text()).contains("days to get ready", "no date yet");
            assertThat(page("/plan").select("main header").text())
                    .contains("no date yet")
                    .doesNotContain("until your");
            assertThat(page("/progress").text()).doesNotContain("days to your interview", "days to Meta");
        }
    }

    @Test
    void aDateWithoutACompanyIsStillADate() throws Exception {
        api.form("/welcome", Map.of("company", "", "date", "2027-02-01", "hours", "1", "language", "go"));

        assertThat(today().select(".countdown").text()).contains("84 days to your interview", "February 1");
    }

    @Test
    void aLongPlanWithoutDaysOffSaysSo() throws Exception {
        interviewIn(6);
        assertThat(page("/plan").select("#no-rest a").attr("href")).isEqualTo("#target");

        api.form("/plan", Map.of("company", "meta", "date", "2026-12-21", "hours", "2", "off", "sun"));
        assertThat(page("/plan").select("#no-rest")).isEmpty();
    }

    @Test
    void jobSearchOffersToAddAnInterview() throws Exception {
        assertThat(page("/applications").select("main a[href=/welcome]").text()).isEqualTo("Add an interview");
    }
}
