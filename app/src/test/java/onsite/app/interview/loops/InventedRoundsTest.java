package onsite.app.interview.loops;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import onsite.app.ApiClient;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockRoundHistory;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.store.SubmissionId;
import onsite.career.application.Application;
import onsite.career.application.Preparation;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.RoundType;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Rounds of every type, at the limits of what a candidate can enter.
@Tag("long")
@Timeout(240)
class InventedRoundsTest {
    private static final MovedClock CLOCK = new MovedClock();
    private static final Random RANDOM = new Random(1);

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, TestContent.ALL, System.out, CLOCK), 0);
        api = new ApiClient(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /// Follows redirects.
    ///
    /// @return the address of the last page
    private static String follow(HttpResponse<String> first, String address) throws Exception {
        HttpResponse<String> response = first;
        String at = address;
        while (response.statusCode() == 303 || response.statusCode() == 307) {
            at = response.headers().firstValue("Location").orElseThrow();
            response = response.statusCode() == 307 ? api.form(at, Map.of()) : api.get(at);
        }
        assertThat(response.statusCode()).as(at).isEqualTo(200);
        return at;
    }

    private static String post(String path, Map<String, String> fields) throws Exception {
        return follow(api.form(path, fields), path);
    }

    private static RoundState newest() {
        return new MockRoundHistory(new MockEventLog(server.store().journal()))
                .open()
                .getLast();
    }

    private static String invent(LoopPhase phase, RoundType type, int minutes, int questions) {
        String company = String.join("-", phase.id(), type.id(), String.valueOf(minutes), String.valueOf(questions));
        var round = new Preparation.OwnRound(phase, type, "", minutes, questions);
        Application application = Application.to(company, "").with(Preparation.NONE.withRounds(phase, List.of(round)));
        new ApplicationStore(server.store().journal())
                .begin(SubmissionId.next(CLOCK.instant(), RANDOM), application, Optional.empty(), CLOCK.instant());
        return company;
    }

    private static void play(LoopPhase phase, RoundType type, int minutes, int questions) throws Exception {
        String company = invent(phase, type, minutes, questions);
        String loop = post("/mocks", Map.of("company", company, "stage", phase.id(), "level", "senior"));
        String listed = Jsoup.parse(api.get(loop).body()).select("#rounds").text();
        post(loop + "/rounds/1", Map.of());
        RoundState round = newest();

        assertThat(round.items())
                .as(company)
                .isNotEmpty()
                .allMatch(item -> item.plan().minutes() >= 2);
        if (round.plan().minutes() != minutes || round.items().size() != questions) {
            assertThat(listed).as(company).containsAnyOf("so you get", "ran out of");
        }
        CLOCK.pass(Duration.ofMinutes(round.plan().minutes() - 1));
        post(round.address() + "/end", Map.of());
        follow(api.get(round.address()), round.address());
        assertThat(Jsoup.parse(api.get(loop).body()).select("#state").text())
                .as(company)
                .isNotEmpty()
                .doesNotContain("You'd go on")
                .doesNotContainIgnoringCase("hire");
    }

    @ParameterizedTest
    @EnumSource
    void everyRoundStartsSaysWhatItChangedAndGivesNoYesForNothing(RoundType type) throws Exception {
        for (int minutes : List.of(10, 240)) {
            for (int questions : List.of(1, 8)) {
                play(LoopPhase.SCREEN, type, minutes, questions);
            }
        }
        play(LoopPhase.ASSESSMENT, type, 70, 4);
    }
}
