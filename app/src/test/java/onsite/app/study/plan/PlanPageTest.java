package onsite.app.study.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A plan for several interviews, and how it follows what the candidate has proved.
@Tag("slow")
class PlanPageTest {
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

    @ParameterizedTest
    @ValueSource(strings = {"meta", "amazon"})
    void thePlanGivesEachReasonOnce(String company) throws Exception {
        api.form("/plan", Map.of("company", company, "date", "2026-12-09", "level", "mid", "hours", "2"));

        Document plan = Jsoup.parse(api.get("/plan").body());
        List<String> claims = plan.select(".why, #reasons h3").eachText().stream()
                .flatMap(text -> Stream.of(text.split("\\.( |$)")))
                .map(sentence -> sentence.replaceFirst(".*: ", "").toLowerCase(Locale.ROOT))
                .toList();
        assertThat(claims).contains("typical at " + company).doesNotHaveDuplicates();
        assertThat(plan.select("#reasons h3:contains(Typical at) + p").text()).contains(" · ");
        assertThat(plan.text()).doesNotContainPattern("\\d of \\d+ principle");
    }

    @Test
    void aSecondInterviewIsAddedBesideTheFirstAndTakesOverAfterIt() throws Exception {
        assertThat(api.get("/welcome?company=amazon&date=2026-11-30").body()).contains("Which level");
        api.form("/welcome", Map.of("company", "amazon", "date", "2026-11-30", "level", "senior", "hours", "2"));
        api.form("/plan", Map.of("company", "stripe", "date", "2026-12-07", "level", "senior", "hours", "2"));

        assertThat(api.get("/plan").body())
                .contains("Amazon: 21 days", "Stripe: 28 days", "Amazon loop, round 6 of 6", "Stripe loop, round 1 of")
                .contains("Stories for Amazon", "16 topics need a story", "Customer Obsession");
        assertThat(api.get("/today").body()).contains("days to Amazon", "Then Stripe on December 7");
        assertThat(api.get("/plan.ics").body()).contains("Interview: Amazon", "Interview: Stripe");
        assertThat(api.get("/mocks?company=stripe").body()).containsPattern("(?s)Start here.{0,400}Stripe");

        api.form("/plan", Map.of("company", "uber", "date", "2026-12-20", "level", "senior", "hours", "2"));
        assertThat(api.get("/plan").body()).contains("Amazon: 21 days", "Stripe: 28 days", "Uber: 41 days");
        api.form("/plan/interviews/remove", Map.of("date", "2026-12-20"));
        assertThat(api.get("/plan").body()).contains("Stripe: 28 days").doesNotContain("Uber: 41 days");

        for (int day = 21; day <= 22; day++) {
            clock.setLocal(LocalDate.of(2026, 11, 9).plusDays(day) + "T12:00");
            assertThat(api.get("/today").body()).contains("days to Stripe");
            assertThat(api.get("/plan").body())
                    .contains("Stripe: " + (28 - day) + " days")
                    .doesNotContain("Amazon: ");
        }
    }

    @Test
    void threeMediumProblemsWithoutHelpEndTheEasyOnes() throws Exception {
        api.form("/welcome", Map.of("company", "meta", "date", "2026-12-07", "hours", "2"));
        try (Store store = Store.open(context.home().database())) {
            for (String slug : List.of("three-sum", "merge-intervals", "grid-islands")) {
                assertThat(api.get("/plan").body()).containsPattern("\\d+ easy");
                assertThat(api.get("/today").body()).contains("Two Sum");
                String submission = SubmissionId.next(clock.instant(), new Random(slug.hashCode()))
                        .text();
                new PracticeEntryLog(store.journal())
                        .add(List.of(new PracticeEntry(
                                submission,
                                ExerciseId.of(slug),
                                Optional.of(Rating.GOOD),
                                "",
                                Duration.ofMinutes(20),
                                clock.instant())));
            }
        }

        assertThat(api.get("/plan").body()).contains("Easy problems, because").doesNotContainPattern("\\d+ easy");
        assertThat(api.get("/today").body()).doesNotContain("Two Sum");
    }
}
