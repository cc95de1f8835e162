package onsite.app.interview.loops;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockRoundHistory;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.UnfinishedMocks;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Mock rounds and loops for the interviews that a candidate has ahead.
@Tag("slow")
@Timeout(120)
class OwnInterviewMocksTest {
    private final MovedClock clock = new MovedClock();

    @TempDir
    private Path home;

    private Server server;
    private ApiClient api;

    @BeforeEach
    void start() {
        server = Server.start(TestContext.of(home, TestContent.ALL, System.out, clock), 0);
        api = new ApiClient(server);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private String post(String path, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(path, fields);
        assertThat(response.statusCode()).as(response.body()).isIn(303, 307);
        return response.headers().firstValue("Location").orElseThrow();
    }

    private Document page(String path) throws Exception {
        HttpResponse<String> response = api.get(path);
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return Jsoup.parse(response.body());
    }

    private void schedule(String company, String stage, int inDays) throws Exception {
        LocalDate date = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).plusDays(inDays);
        post(
                "/welcome",
                Map.of(
                        "company",
                        company,
                        "stage",
                        stage,
                        "date",
                        date.toString(),
                        "level",
                        "mid",
                        "hours",
                        "2",
                        "language",
                        "python"));
    }

    private String loop(String company, String stage) throws Exception {
        return post("/mocks", Map.of("company", company, "stage", stage, "level", "mid"));
    }

    private MockRoundHistory history() {
        return new MockRoundHistory(new MockEventLog(server.store().journal()));
    }

    private RoundPlan single(String type) throws Exception {
        post("/mocks/single", Map.of("type", type));
        return history().open().getLast().plan();
    }

    private List<String> unfinished() {
        return new UnfinishedMocks(history())
                .list(clock.instant()).stream()
                        .map(each -> each.title() + ", " + each.state())
                        .toList();
    }

    @Test
    void withoutAnInterviewMockListsThreeRoundsAndFoldsTheRest() throws Exception {
        Document mocks = page("/mocks");

        assertThat(mocks.select("#needed-rounds button").eachText())
                .containsExactly("Coding", "System design", "Behavioral");
        assertThat(mocks.select("#other-rounds:not([open]) button").eachText())
                .contains("SQL")
                .doesNotContain("Coding");
        assertThat(mocks.select("#other-companies:not([open]) #meta")).hasSize(1);
    }

    @Test
    void thePanelOffersTheNextStageAtAnyCompany() throws Exception {
        schedule("DoorDash", "screen", 5);
        schedule("Meta", "onsite", 20);

        Document mocks = page("/mocks");
        assertThat(mocks.select("#next").text()).isEqualTo("DoorDash phone screen");
        assertThat(mocks.select(".next [name=stage]").val()).isEqualTo("screen");
        assertThat(mocks.select("#own-companies .what").eachText()).containsExactly("DoorDash", "Meta");
        assertThat(mocks.select("#needed-rounds li").eachText())
                .containsExactly(
                        "Coding 45 min",
                        "Coding with an assistant 60 min",
                        "System design 45 min",
                        "Behavioral 45 min");
        assertThat(page("/mocks?company=meta").select("#next").text()).isEqualTo("Meta onsite");
        assertThat(page(loop("meta", "")).select("#rounds > li")).hasSize(5);
        assertThat(page(loop("meta", "onsite")).select("#rounds > li")).hasSize(4);
        assertThat(api.form("/mocks", Map.of("company", "meta", "stage", "lunch", "level", "mid"))
                        .body())
                .contains("Choose assessment, screen or onsite.");
    }

    @Test
    void aScreenSaysWhetherYouWouldGoOn() throws Exception {
        schedule("DoorDash", "screen", 5);
        String loop = loop("doordash", "screen");
        String round = post(loop + "/rounds/1", Map.of());
        clock.pass(Duration.ofMinutes(40));
        post(round + "/end", Map.of());

        assertThat(page(loop).select("#state").text()).isEqualTo("You wouldn't go on to the next stage");
        assertThat(page(loop).select("main").text()).doesNotContainIgnoringCase("hire");
    }

    @Test
    void aSingleRoundFollowsTheNextInterviewThatHasOne() throws Exception {
        schedule("DoorDash", "screen", 5);
        schedule("Meta", "onsite", 20);

        assertThat(single("coding").items()).singleElement().matches(item -> !item.traced());
        RoundPlan behavioral = single("behavioral");
        assertThat(behavioral.minutes()).isEqualTo(45);
        assertThat(behavioral.items()).hasSize(3);
    }

    @Test
    void metasTwoProblemsShare35MinutesInTheRoundAndInItsStageTargets() throws Exception {
        schedule("Meta", "screen", 5);

        assertThat(single("coding").items()).extracting(RoundPlan.Item::minutes).containsExactly(18, 17);
        String round = history().open().getLast().address();
        assertThat(page(round).select(".road progress").eachAttr("aria-label")).contains("Write code, 8–10 minutes");
        clock.pass(Duration.ofMinutes(20));
        post(round + "/end", Map.of());
        assertThat(page("/progress").text())
                .contains("18 minutes per problem", "8–10 min")
                .doesNotContain("20–25");
    }

    @Test
    void unfinishedRoundsAndLoopsAreListedUntilTheyExpire() throws Exception {
        String loop = loop("meta", "");
        assertThat(unfinished()).isEmpty();

        String round = post(loop + "/rounds/1", Map.of());
        post(round + "/pause", Map.of());
        clock.pass(Duration.ofDays(1));
        single("behavioral");
        assertThat(unfinished())
                .containsExactly("Mock round: Behavioral, In progress", "Mock interview: Meta, Round 1 of 5 is paused");

        clock.pass(Duration.ofDays(1));
        post(round + "/end", Map.of());
        assertThat(unfinished()).containsExactly("Mock interview: Meta, Round 2 of 5 is next");
        assertThat(page("/mocks").select(".next a.primary").attr("href")).isEqualTo(loop);

        clock.pass(Duration.ofDays(8));
        assertThat(unfinished()).isEmpty();
    }
}
