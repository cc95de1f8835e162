package onsite.systemdesign.routes;

import static onsite.systemdesign.Facts.ceiling;
import static onsite.systemdesign.Facts.fact;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.Slug;
import onsite.systemdesign.Board;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.ReferenceDesign;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.DesignSimulator;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.grading.DesignMeasurement;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignEvent.Trial;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class DataFlowTest {
    static Stream<String> interviews() {
        return Candidate.ALL.interviews().keySet().stream().map(Slug::text);
    }

    @ParameterizedTest
    @MethodSource("interviews")
    void everySampleDesignGetsItsDataWhereItIsRead(String slug) {
        DesignInterview interview = Candidate.interview(slug);
        ScaleParameters scale = Candidate.usual(interview);
        assertThat(ReferenceDesign.of(interview, scale).drawing().unmet()).isEmpty();
        for (DesignInterview.Sample flawed : interview.flawed()) {
            assertThat(ReferenceDesign.read(flawed.text(), interview, scale).broken())
                    .isEmpty();
        }
    }

    private static final String UNWRITTEN = """
            components:
              File Service:
                kind: service
                machines: 10
                calls: [{to: InfluxDB metadata, for: commit}, {to: Postgres async replica, for: sync}, {to: Kafka, wait: false}]
              InfluxDB metadata: {kind: database, product: influxdb, machines: 2}
              Postgres async replica: {kind: database, product: postgres, machines: 4}
              S3: {kind: storage, product: s3}
              Kafka: {kind: queue, product: kafka, machines: 2, calls: [{to: WebSocket gateway}]}
              WebSocket gateway: {kind: sockets, machines: 24}
            entry: File Service
            requests:
              download: {entry: S3}
              upload: {entry: S3}
            """;

    private static Optional<String> problem(Candidate candidate) {
        return candidate
                .now()
                .design()
                .drawn((_, _) -> {})
                .orElseThrow()
                .broken()
                .map(RequestPathRequirement::hint);
    }

    @Test
    void aDesignWithAStoreThatNothingWritesToDoesntWork() {
        Candidate candidate = new Candidate("cloud-drive").prepares().draws(UNWRITTEN);
        assertThat(problem(candidate)).contains("Requests read from Postgres async replica, but nothing writes to it.");
        assertThat(candidate.now().review().questions())
                .extracting(OpenQuestion::ask)
                .contains("Where does Postgres async replica get its data?");
        DesignMeasurement result = candidate.agrees().at(40).ends();
        assertThat(result.works()).isFalse();
        assertThat(fact(result, "Required path").text())
                .contains("Onsite assumed that Postgres async replica copies no other database.");
        assertThat(ceiling(result)).isEmpty();
    }

    @Test
    void aReplicaNeedsASourceOfItsOwnProductAndGetsAQuestionAboutItsLag() {
        Map<String, String> source = Map.of("Postgres async replica", "InfluxDB metadata");
        Candidate other = new Candidate("cloud-drive").draws(UNWRITTEN).reviews(Trial.PEAK, source);
        assertThat(problem(other).orElseThrow()).contains("can't be a replica of InfluxDB metadata");

        Candidate same = new Candidate("cloud-drive")
                .draws(UNWRITTEN.replace("influxdb", "postgres"))
                .reviews(Trial.PEAK, source);
        assertThat(problem(same)).isEmpty();
        assertThat(same.now().invariants().getLast().ask()).contains("Postgres async replica runs behind its primary");
    }

    @Test
    void callingTheMainStoreGivenDoesNotGetTheWritesThere() {
        Candidate candidate = new Candidate("url-shortener")
                .draws(Board.of("API > Links DB", "API > Reads DB").text())
                .says("The API saves to the Links DB, and clicks come from the Reads DB.")
                .isRelayed("""
                        {'routes': {'create': [{'from': 'API', 'to': 'Links DB', 'writes': true}],
                          'click': [{'from': 'API', 'to': 'Reads DB', 'reads': true, 'given': true}]}}""");
        assertThat(problem(candidate).orElseThrow()).contains("Nothing carries the data of “create” requests");
    }

    @Test
    void replicationInTheBackgroundGetsTheWritesThere() {
        Candidate candidate = new Candidate("url-shortener")
                .draws(Board.of("API > Links DB", "API > Reads DB").text())
                .says("The Links DB replicates to the Reads DB.")
                .isRelayed("""
                        {'routes': {'create': [{'from': 'API', 'to': 'Links DB', 'writes': true}],
                          'click': [{'from': 'API', 'to': 'Reads DB', 'reads': true}],
                          'background': [{'from': 'Links DB', 'to': 'Reads DB', 'writes': true, 'quote': 'replicates to the Reads DB'}]}}""");
        assertThat(problem(candidate)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "false, false", "nothing, false"})
    void onlyWhatIsStoredBeforeTheAnswerCounts(String answer, boolean works) {
        Candidate candidate = new Candidate("url-shortener")
                .draws(Board.of("API > Kafka > Writer workers > DB", "API > DB")
                        .setting("API", "DB", "for", "click")
                        .text())
                .reviews(Trial.PEAK, Map.of("Kafka", answer));
        assertThat(problem(candidate).isEmpty()).isEqualTo(works);
    }

    @Test
    void aCopyInAServersMemoryServesRequestsWithoutLoadingItsSource() {
        Candidate candidate = new Candidate("search-engine")
                .draws(Board.of("Suggest API", "Logs bucket > Builder workers > Suggest API")
                        .text())
                .says("A job builds the prefixes from the logs, and the API keeps them in memory.")
                .isRelayed("""
                        {'routes': {'suggest': [{'from': 'Clients', 'to': 'Suggest API', 'reads': true}],
                          'background': [{'from': 'Builder workers', 'to': 'Logs bucket', 'reads': true, 'given': true},
                            {'from': 'Builder workers', 'to': 'Suggest API', 'writes': true}]}}""");
        CandidateDesign design = candidate.now().design().drawn((_, _) -> {}).orElseThrow();
        assertThat(design.unmet())
                .extracting(RequestPathRequirement::says)
                .doesNotContain("People get suggestions while they type");
        SimulationOutcome peak =
                new DesignSimulator(candidate.now().interview(), candidate.now().scale(), design).peak();
        assertThat(peak.errors()).isZero();
        assertThat(peak.busy()).containsEntry("Logs bucket", 0.0);
    }

    @ParameterizedTest
    @CsvSource({"5, true", "86400, false"})
    void aJobOnlyGetsAWriteThroughIfItRunsOftenEnough(int seconds, boolean isInTime) {
        Candidate candidate = new Candidate("search-engine")
                .draws(Board.of("API > Catalog DB > Job > Search index", "API > Search index")
                        .text())
                .says("The job reads the catalog now and then.")
                .isRelayed("""
                        {'routes': {'change': [{'from': 'API', 'to': 'Catalog DB', 'writes': true}],
                          'background': [{'from': 'Job', 'to': 'Catalog DB', 'reads': true},
                            {'from': 'Job', 'to': 'Search index', 'writes': true}]},
                         'settings': [{'name': 'period', 'from': 'Job', 'to': 'Catalog DB', 'value': %d, 'quote': 'now and then'}]}""".formatted(seconds));
        assertThat(candidate.now().design().drawn((_, _) -> {}).orElseThrow().unmet().stream()
                        .noneMatch(need -> need.says().equals("A product change reaches the index")))
                .isEqualTo(isInTime);
    }

    private static RouteNotes.Step write(String beforeReply, String quote) {
        return new RouteNotes.Step(
                "API",
                "DB",
                false,
                true,
                false,
                false,
                "",
                Map.of("beforeReply", new RouteNotes.Quoted(beforeReply, quote)));
    }

    @Test
    void aLaterWriteOnTheSameArrowDoesNotUndoTheWaitForTheFirst() {
        Candidate candidate = new Candidate("url-shortener")
                .draws(Board.of("API > DB").text())
                .says("I reserve the code first, and mark it as scanned afterward.")
                .does(new DesignEvent.Trace(
                        new RouteNotes(
                                Map.of(),
                                Map.of(
                                        "create",
                                        List.of(
                                                write("true", "reserve the code first"),
                                                write("false", "as scanned afterward"))),
                                Map.of()),
                        Evidence.Source.NOTED));
        assertThat(problem(candidate)).isEmpty();
    }

    @Test
    void aFallbackToAnEarlierPartDoesNotCutTheRouteShort() {
        Candidate candidate = new Candidate("chat-system")
                .draws(Board.of("LB > Chat service > DB", "LB > WS gateway > Chat service > Kafka > Workers > Redis")
                        .text())
                .says("Without Redis, the workers tell every gateway.")
                .isRelayed("""
                        {'routes': {
                          'history': [{'from': 'LB', 'to': 'Chat service'}, {'from': 'Chat service', 'to': 'DB', 'reads': true}],
                          'send': [{'from': 'LB', 'to': 'WS gateway'}, {'from': 'WS gateway', 'to': 'Chat service'},
                            {'from': 'Chat service', 'to': 'DB', 'writes': true}, {'from': 'Chat service', 'to': 'Kafka', 'writes': true},
                            {'from': 'Workers', 'to': 'Kafka', 'reads': true},
                            {'from': 'Workers', 'to': 'Redis', 'reads': true, 'given': true}]},
                         'settings': [{'name': 'on-failure', 'from': 'Workers', 'to': 'Redis', 'value': 'fallback WS gateway', 'quote': 'tell every gateway'}]}""");
        assertThat(problem(candidate)).isEmpty();
    }

    @Test
    void checkingAReplicaDoesNotReserveABooking() {
        Candidate candidate = new Candidate("booking-system")
                .draws(Board.of(
                                "API > Read replicas",
                                "API > Stripe",
                                "API > Write queue > Workers > Postgres > Read replicas")
                        .text());
        assertThat(candidate
                        .now()
                        .design()
                        .drawn((_, _) -> {})
                        .orElseThrow()
                        .broken()
                        .map(RequestPathRequirement::says))
                .contains("A booking waits until the database has reserved its nights");
    }
}
