package onsite.app.study.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import onsite.app.ApiClient;
import onsite.app.FeatureRegistry;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.practice.DueCardQueue;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.LessonEntries;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockRoundHistory;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.career.typed.InputParser;
import onsite.coach.evidence.AttemptEvidence;
import onsite.coach.evidence.HelpUsed;
import onsite.coach.evidence.RatedAttempt;
import onsite.coach.evidence.RatingRule;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/// A candidate on a server of their own, who reads the pages and does what Today lists. Problems are rated by the
/// usual rule, but no code is judged. Time starts on Monday, March 2.
final class SimulatedCandidate implements AutoCloseable {
    final MovedClock clock = new MovedClock();
    final ApiClient api;

    private final CommandContext context;
    private final Server server;
    private final Store store;
    private final SplittableRandom random = new SplittableRandom(1);

    record Row(String address, String name, String note, int minutes) {
        Optional<ExerciseId> problem() {
            return Optional.of(address)
                    .filter(it -> it.startsWith("/problems/"))
                    .map(it -> ExerciseId.of(it.substring("/problems/".length())));
        }

        boolean isMock() {
            return address.startsWith("/mocks");
        }
    }

    SimulatedCandidate(Path home) throws Exception {
        goTo(0);
        context = TestContext.of(home, TestContent.ALL, new PrintStream(OutputStream.nullOutputStream()), clock);
        server = Server.start(context, 0);
        api = new ApiClient(server.address());
        store = Store.open(context.home().database());
    }

    static LocalDate date(int day) {
        return PlanCase.MONDAY.plusDays(day);
    }

    void goTo(int day) {
        clock.setLocal(date(day) + "T10:00");
    }

    void interview(String company, String stage, int day, String level, String hours) throws Exception {
        var fields = Map.of(
                "company", company,
                "stage", stage,
                "date", date(day).toString(),
                "level", level,
                "hours", hours,
                "language", "python");
        assertThat(api.form("/welcome", fields).statusCode()).isEqualTo(303);
    }

    Document page(String path) throws Exception {
        return Jsoup.parse(api.get(path).body());
    }

    /// The open rows of today's list, without the emails that are due.
    List<Row> today() throws Exception {
        return rows(page("/today").select("ol.tasks > li:not(.done):not(:has(a[href^=/applications]))"));
    }

    /// The rows of one day on the Plan page.
    List<Row> planned(int day) throws Exception {
        String heading = PlanView.date(date(day), "MMM d");
        return rows(page("/plan").select("#weeks section:has(h3 small:matches(^" + heading + "\\b)) li"));
    }

    private static List<Row> rows(List<Element> items) {
        return items.stream()
                .map(item -> new Row(
                        item.select("a").attr("href"),
                        item.expectFirst(".name").ownText(),
                        item.select("small").text(),
                        minutes(item.expectFirst(".time").ownText())))
                .toList();
    }

    private static int minutes(String text) {
        return (int) InputParser.duration(text, ChronoUnit.MINUTES)
                .found()
                .orElse(Duration.ZERO)
                .toMinutes();
    }

    /// @return the problems that it asked, if it's a mock round
    List<ExerciseId> complete(Row row, HelpUsed help) throws Exception {
        Duration time = Duration.ofMinutes(row.minutes());
        if (row.isMock()) {
            return mock(row, time);
        }
        if (row.address().startsWith("/lesson/")) {
            read(row.address().substring("/lesson/".length()));
        } else if (row.address().equals("/review")) {
            answerCards(row.minutes() * 60 / DueCardQueue.SECONDS_PER_CARD);
        } else if (row.problem().isPresent()) {
            solve(row.problem().get(), help, time);
        } else {
            ExerciseId id = exercise(row.address());
            new PracticeEntryLog(store.journal()).add(PracticeEntry.rated(id, Rating.GOOD, time, clock.instant()));
        }
        clock.pass(time);
        return List.of();
    }

    private ExerciseId exercise(String address) {
        return Feature.exercises(FeatureRegistry.ALL, TestContent.all(), store.journal())
                .all()
                .map(ExerciseInfo::id)
                .filter(id -> ExerciseRegistry.address(id).equals(address))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no exercise at " + address));
    }

    void read(String lesson) {
        store.journal()
                .entries(LessonEntries.KIND)
                .put("lesson:" + lesson, new JournalEntryKind.Text(LessonProgress.COUNTED), clock.instant());
    }

    void solve(ExerciseId problem, HelpUsed help, Duration time) {
        RatedAttempt rated = RatingRule.rate(new AttemptEvidence(
                true,
                1,
                help == HelpUsed.HINTS ? 2 : 0,
                help == HelpUsed.EDITORIAL,
                Optional.empty(),
                time,
                Optional.empty(),
                false));
        String submission = SubmissionId.next(clock.instant(), random).text();
        var entry = new PracticeEntry(
                submission, problem, Optional.of(rated.rating()), rated.reason(), time, clock.instant());
        new PracticeEntryLog(store.journal()).add(entry);
    }

    private void answerCards(int most) throws Exception {
        for (int i = 0; i < most; i++) {
            String card = page("/review").select(".answer-form [name=card]").val();
            if (card.isEmpty()) {
                return;
            }
            var entry = PracticeEntry.rated(
                    ExerciseId.card(new Slug(card)), Rating.EASY, Duration.ofSeconds(30), clock.instant());
            new PracticeEntryLog(store.journal()).add(entry);
        }
    }

    /// Starts a round, lets its time pass, and ends it. A loop's round is held as a single one of its type.
    private List<ExerciseId> mock(Row row, Duration time) throws Exception {
        String type = row.address().startsWith("/mocks?round=")
                ? row.address().substring("/mocks?round=".length())
                : typeInLoop(row);
        var started = api.form("/mocks/single", Map.of("type", type));
        if (started.statusCode() == 307) { // a design starts on its own page
            started = api.form(started.headers().firstValue("Location").orElseThrow(), Map.of());
        }
        clock.pass(time.minusMinutes(1));
        api.form(started.headers().firstValue("Location").orElseThrow() + "/end", Map.of());
        for (RoundState open : new MockRoundHistory(new MockEventLog(store.journal())).open()) {
            api.form(open.address() + "/end", Map.of());
        }
        return new MockRoundHistory(new MockEventLog(store.journal()))
                .all().getLast().items().stream()
                        .map(RoundExerciseState::exercise)
                        .toList();
    }

    private static String typeInLoop(Row row) {
        return TestContent.all().interview().companies().values().stream()
                .flatMap(company -> company.rounds().stream())
                .filter(round -> row.name().endsWith(": " + round.name()))
                .map(round -> round.type().id())
                .findFirst()
                .orElseThrow();
    }

    /// The exercise that a result offers after this one.
    Optional<ExerciseId> upNextAfter(ExerciseId done) {
        TodaysList list = TodaysList.load(context, store);
        return new NextStepRecommender(list, list.practice(), list.planning())
                .steps(List.of())
                .after(done)
                .flatMap(Recommendation::exercise);
    }

    @Override
    public void close() {
        store.close();
        server.close();
    }
}
