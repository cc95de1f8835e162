package onsite.app.exercises.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.PastedReadings;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.lifecycle.SessionEventLog;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.SubmissionId;
import onsite.coach.session.TimedEvent;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.RoundType;
import onsite.incident.drill.Drill;
import onsite.incident.drill.DrillCatalog;
import onsite.incident.shift.ShiftEvent;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A drill as a mock round.
@Tag("slow")
@Timeout(300)
class DrillRoundTest {
    private static final ExerciseId EXERCISE = ExerciseId.of("drill:every-other-customer");
    private static final String DRILL = "/drill/every-other-customer";
    private static final Map<String, String> CAUSE =
            Map.of("where", "orders", "what", "configuration-drift", "since", "set oldest-key of payments to 7");

    private static final List<ShiftEvent> PAGED = List.of(
            new ShiftEvent.Ready(0, OptionalInt.of(36000)),
            new ShiftEvent.Page(10, "Checkouts fail."),
            new ShiftEvent.Seconds(40, "buy=6/3/0;".repeat(40)));

    private final Random random = new Random(1);
    private final SessionId round = SessionId.next(random);

    @TempDir
    private Path home;

    private Server server;
    private ApiClient api;

    @BeforeEach
    void start() {
        server = Server.start(TestContext.of(home, System.out), 0);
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

    private Document page(String address) throws Exception {
        HttpResponse<String> response = api.get(address);
        Optional<String> next = response.headers().firstValue("Location");
        if (next.isPresent()) {
            return page(next.get());
        }
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Jsoup.parse(response.body());
    }

    private Document await(String address, Predicate<Document> condition) throws Exception {
        Document page = page(address);
        while (!condition.test(page)) {
            LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
            page = page(address);
        }
        return page;
    }

    /// Returns the console's URL, once the shop is up.
    private String startShop(String entrance) throws Exception {
        String console = post(entrance, Map.of());
        Document page = await(console, it -> it.select("[data-layout=starting]").isEmpty());
        assumeFalse(page.text().contains("too busy"), "this computer is too busy for a shop");
        return console;
    }

    private MockEventLog log() {
        return new MockEventLog(server.store().journal());
    }

    private RoundState state(String id) {
        return RoundState.of(log().of(SessionId.of(id).orElseThrow())).orElseThrow();
    }

    /// Starts a round, and returns its URL.
    private String beginRound(int minutesAgo) {
        Instant began = Instant.now().minus(Duration.ofMinutes(minutesAgo));
        log().append(round, RoundPlan.single(RoundType.DOMAIN, EXERCISE, 20), began);
        return "/interview/session/" + round.text();
    }

    /// Stores a shift of the round, whose shop no longer runs. Returns its URL.
    private String storeShift(List<ShiftEvent> first, ShiftEvent... more) {
        var id = SubmissionId.next(Instant.now(), random);
        var shifts = new SessionEventLog<>(server.store().journal(), ShiftEntries.KIND);
        var begin = new ShiftEvent.Begin(0, EXERCISE.text(), Optional.of(round.text()), Optional.of(0));
        Stream.of(List.of(begin), first, List.of(more))
                .flatMap(List::stream)
                .forEach(event -> shifts.append(id, new TimedEvent<>(event, Instant.now())));
        String address = DRILL + "/" + id.text();
        if (!first.isEmpty()) {
            log().append(round, new MockEvent.Opened(0, address), Instant.now());
        }
        return address;
    }

    @Test
    void aRoundGoesFromARealShopToItsDebrief() throws Exception {
        String console = startShop(post("/mocks/single", Map.of("type", "incident")));
        String id = page(console).expectFirst("#session").attr("data-id");
        String address = "/interview/session/" + id;
        assertThat(page(address).select("#session-head [role=timer], #message, #pain"))
                .hasSize(3);
        assertThat(page(address).select("form[action$=/pause]")).isEmpty();
        assertThat(api.form(address + "/pause", Map.of()).statusCode()).isEqualTo(409);
        assertThat(page(address).select("#session")).isNotEmpty();
        assertThat(state(id).paused()).isFalse();

        await(console + "?poll", it -> !it.select("#acknowledge").isEmpty());
        post(address + "/probe", Map.of("item", "0"));
        post(address + "/ask", Map.of("item", "0", "text", "Half of all checkouts fail, so I suspect one server."));
        String key =
                page(console).expectFirst("#rows-errors li:contains(API key)").attr("data-key");
        assertThat(api.form(console + "/open", Map.of("key", key)).statusCode()).isEqualTo(200);
        post(console + "/pin", Map.of("key", key));
        post(console + "/tell", Map.of("text", "Checkout fails.", "about", "buy", "next", "10"));
        post(console + "/do", Map.of("words", "set key of orders to 7"));
        await(console + "?poll", it -> it.select("#pain").text().contains("no checkouts"));
        assertThat(interviewersView(console))
                .contains("Pager: ", "Candidate opened: ", "Candidate pinned: ", "Candidate: Set key of orders to 7")
                .doesNotContain(drill().cause().says(), "one-server");

        post(console + "/end", Map.of());
        assertThat(page(address).text()).contains("What was the cause?");
        post(console + "/cause", CAUSE);

        Document debrief = page(address);
        assertThat(debrief.select("#standing").text()).matches("That's a (strong )?yes\\.");
        assertThat(debrief.select("#facts").text()).contains("Diagnosis 3 of 3", "You set key of orders to 7");
        assertThat(debrief.select(".strip-chart, .moves, #postmortem-form")).hasSize(3);
        assertThat(new PastedReadings(api).request("round/" + id))
                .contains("I suspect one server", "finds out who's affected", "reached only orders-1");
    }

    private static Drill drill() {
        return Objects.requireNonNull(
                DrillCatalog.read(TestContent.FEW).drills().get(EXERCISE.slug()));
    }

    private String interviewersView(String console) {
        var attempt = new IncidentAttemptLog(server.store().journal(), Clock.systemUTC())
                .find(EXERCISE, console.replaceFirst(".*/", ""));
        return DrillInterviewAdapter.workspace(drill(), attempt).text();
    }

    @Test
    @Tag("long")
    void endingTheRoundElsewhereStopsTheShop() throws Exception {
        String address = beginRound(0);
        String console = startShop(DRILL + "?round=" + round.text());

        post(address + "/end", Map.of());

        await(console + "?poll", it -> it.select("#incident").isEmpty());
        assertThat(api.get("/api/v1/drill").statusCode()).isEqualTo(409);
        assertThat(page(address).select("#standing").text()).isEqualTo("This round gets no grade.");
    }

    @Test
    void aRoundWhoseShopDidNotStartCanTryAgain() throws Exception {
        String address = beginRound(0);
        Document failed = page(storeShift(List.of(), new ShiftEvent.End(0, ShiftEvent.Ending.BUSY)));

        assertThat(failed.select("main form").attr("action")).isEqualTo(DRILL + "?round=" + round.text());
        assertThat(failed.select("main a").eachAttr("href")).contains(address);
        assertThat(page(address).text()).contains("Take the pager");
    }

    @Test
    void aRoundThatOnsiteInterruptedEndsWithoutAGrade() throws Exception {
        String address = beginRound(15);
        String shift = storeShift(PAGED);

        assertThat(page(address).text()).contains("Onsite stopped during your shift");
        post(shift + "/cause", CAUSE);

        assertThat(page(address).select("#result").text())
                .contains("The drill was cut short.", "This round gets no grade.", "That wasn't your fault");
        assertThat(state(round.text()).ended()).isTrue();
    }

    @Test
    void aShopThatStopsBeforeThePagerRingsEndsItsRound() throws Exception {
        String address = beginRound(15);
        storeShift(PAGED.subList(0, 1), new ShiftEvent.End(5, ShiftEvent.Ending.BROKEN));

        assertThat(page(address).select("#standing").text()).isEqualTo("This round gets no grade.");
        assertThat(state(round.text()).ended()).isTrue();
    }

    @Test
    void givingUpIsANoAndASecondDiagnosisChangesNothing() throws Exception {
        String address = beginRound(15);
        String shift = storeShift(PAGED, new ShiftEvent.End(40, ShiftEvent.Ending.STOPPED));

        post(shift + "/cause", CAUSE);
        int events = log().of(round).size();
        post(shift + "/cause", CAUSE);

        assertThat(page(address).select("#standing").text()).isEqualTo("That's a no.");
        assertThat(log().of(round)).hasSize(events);
        assertThat(post(DRILL + "?round=" + round.text(), Map.of())).isEqualTo(address);
    }
}
