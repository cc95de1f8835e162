package onsite.systemdesign.session;

import static onsite.systemdesign.Facts.ceiling;
import static onsite.systemdesign.Facts.fact;
import static onsite.systemdesign.Facts.facts;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.coach.memory.Rating;
import onsite.debrief.Fact;
import onsite.debrief.Timeline;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.Board;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.drawing.DiagramEditor;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.grading.DesignMeasurement;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.routes.OpenQuestion;
import onsite.systemdesign.routes.RouteStep;
import onsite.systemdesign.routes.RouteWording;
import onsite.systemdesign.routes.UnderstoodDesign;
import onsite.systemdesign.session.DesignEvent.Trial;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the interviewer makes of a drawing and the words about it, with the textbook design for ad clicks.
@Tag("slow")
class ReadBackTest {
    private static final String DEDUP = "Redis dedup";
    private static final String PROCESSOR = "Click Processor";
    private static final String WORDS =
            "Flink rolls up before writing. The redirect goes out only after Kafka acknowledges. If Redis is down, we fail open.";
    private static final String NOTES = """
            {'routes': {
              'click': [{'from': 'Clients', 'to': 'API Gateway'}, {'from': 'API Gateway', 'to': 'Click Processor'},
                {'from': 'Click Processor', 'to': 'Redis dedup', 'reads': true, 'writes': true},
                {'from': 'Click Processor', 'to': 'Kafka', 'writes': true},
                {'from': 'Flink', 'to': 'Kafka', 'reads': true},
                {'from': 'Flink', 'to': 'ClickHouse', 'writes': true}],
              'report': [{'from': 'Clients', 'to': 'API Gateway'}, {'from': 'API Gateway', 'to': 'Analytics Service'},
                {'from': 'Analytics Service', 'to': 'ClickHouse', 'reads': true}]},
             'settings': [
              {'name': 'before-reply', 'from': 'Click Processor', 'to': 'Kafka', 'value': true, 'quote': 'only after Kafka acknowledges'},
              {'name': 'batched', 'from': 'Flink', 'to': 'ClickHouse', 'value': true, 'quote': 'rolls up before writing'} %s]}""";
    private static final String FAILS_OPEN =
            ", {'name': 'on-failure', 'from': 'Click Processor', 'to': 'Redis dedup', 'value': 'skip', 'quote': 'we fail open'}";

    private static Board clicks() {
        return Board.of(
                "API Gateway > Click Processor > Redis dedup",
                "Click Processor > Kafka > Flink > ClickHouse",
                "Kafka > S3 raw clicks > Spark reconciliation > ClickHouse",
                "Analytics Service > ClickHouse");
    }

    private static Board labeled() {
        return clicks().with("API Gateway > Analytics Service")
                .setting("API Gateway", PROCESSOR, "label", "clicks")
                .setting("API Gateway", "Analytics Service", "label", "reports");
    }

    private static Candidate drawing(Board board) {
        return new Candidate("ad-clicks").prepares().draws(board.text());
    }

    private static List<String> stops(Candidate candidate, String request) {
        return candidate.now().design().understood().orElseThrow().routes().getOrDefault(request, List.of()).stream()
                .map(RouteStep::to)
                .toList();
    }

    private static DeepDiveQuestion deadCache(Candidate candidate) {
        return candidate.now().interview().dive("dead-cache").orElseThrow();
    }

    private static Candidate atDeadCache(Candidate candidate) {
        candidate.reviews(Trial.PEAK, Map.of()).runs("", Map.of()).goes(DesignPhase.DEEP_DIVE);
        while (!candidate.now().current().orElseThrow().id().equals("dead-cache")) {
            candidate.skips(1);
        }
        return candidate;
    }

    @Test
    void anActorIsAClientAndAProcessorBehindAGatewayIsAService() {
        Candidate candidate = drawing(clicks().with("Advertiser > Analytics Service"));
        UnderstoodDesign design = candidate.now().design().understood().orElseThrow();
        assertThat(design.parts()).doesNotContain("Advertiser");
        assertThat(design.design().architecture().component(PROCESSOR).kind()).contains(ComponentKind.SERVICE);
        assertThat(design.design().unmet()).isEmpty();
        assertThat(stops(candidate, "report")).containsExactly("Analytics Service", "ClickHouse");
    }

    @Test
    void aLabelThatNamesARequestRoutesIt() {
        Candidate candidate = drawing(labeled());
        assertThat(stops(candidate, "click")).contains(PROCESSOR).doesNotContain("Analytics Service");
        assertThat(stops(candidate, "report")).containsExactly("API Gateway", "Analytics Service", "ClickHouse");
    }

    @Test
    void anUntouchedArrowIntoAQueueIsAskedAboutAndNeverContradictsWords() {
        Candidate candidate = drawing(labeled());
        assertThat(candidate.now().review().begin(Trial.PEAK).words())
                .contains("writes to Kafka. From there,")
                .endsWith("Does the caller get its answer before or after Kafka has the data?");

        candidate.says(WORDS).isRelayed(NOTES.formatted(""));
        assertThat(candidate.now().review().questions())
                .extracting(it -> it.subject().name())
                .doesNotContain(Decision.Name.BEFORE_REPLY);
        assertThat(candidate.now().timeline(0).all().of(Timeline.Kind.WORK))
                .noneMatch(work -> work.text().contains("caller waits"));
    }

    @Test
    void aSecondArrowFromTheClientsIsAnEntrance() {
        String drawing = Board.of(
                                "Click service > Kafka > Flink > ClickHouse",
                                "Click service > ClickHouse",
                                "Report service > ClickHouse")
                        .text()
                + "notes:\n  clientArrows:\n    - {from: '@clients', to: Report service}\n";
        Candidate candidate = new Candidate("ad-clicks").draws(drawing).says(WORDS);

        assertThat(stops(candidate, "report")).containsExactly("Report service", "ClickHouse");
        assertThat(candidate
                        .now()
                        .timeline(0)
                        .all()
                        .of(Timeline.Kind.WORK)
                        .getLast()
                        .text())
                .contains("Clients → Report service");
    }

    @Test
    void theBottleneckIsTheBusiestPartOnTheBoardEvenIfOnsiteSizedIt() {
        Candidate candidate = drawing(labeled().sized("ClickHouse", 400))
                .says(WORDS)
                .isRelayed(NOTES.formatted(""))
                .reviews(Trial.PEAK, Map.of());
        DeepDiveQuestion growth = candidate.now().interview().deepDives().stream()
                .filter(DeepDiveQuestion::isGrowth)
                .findFirst()
                .orElseThrow();

        SimulationOutcome outcome = candidate
                .runs(growth.id(), Map.of())
                .now()
                .results()
                .last(growth)
                .orElseThrow()
                .outcome();
        assertThat(outcome.bottleneck()).isNotEqualTo("ClickHouse");
    }

    @Test
    void aBatchJobIsInNoRequestsPath() {
        Candidate candidate = drawing(labeled());
        var wording = new RouteWording(
                candidate.now().design().understood().orElseThrow(),
                candidate.now().scale());
        assertThat(wording.routes().values()).noneMatch(route -> route.contains("Spark"));
        assertThat(wording.remarks())
                .anyMatch(remark -> remark.contains("background") && remark.contains("Spark reconciliation"));
    }

    @Test
    void failingOpenInWordsReachesTheSimulator() {
        Candidate silent = atDeadCache(drawing(labeled()).says(WORDS).isRelayed(NOTES.formatted("")));
        assertThat(silent.now().review().questions())
                .extracting(OpenQuestion::ask)
                .contains("What does Click Processor do if Redis dedup doesn't answer?");
        assertThat(silent.runs("dead-cache", Map.of()).now().results().failed(deadCache(silent)))
                .isTrue();
        assertThat(silent.now().fitted(deadCache(silent)).strong()).contains("carry on without the cache");

        Candidate said = atDeadCache(drawing(labeled()).says(WORDS).isRelayed(NOTES.formatted(FAILS_OPEN)));
        assertThat(said.runs("dead-cache", Map.of()).now().results().failed(deadCache(said)))
                .isFalse();
    }

    @Test
    void theModelGetsTheCauseOfAFailure() {
        Candidate candidate = atDeadCache(drawing(labeled().sized(PROCESSOR, 1))
                .reviews(Trial.PEAK, Map.of("Kafka", "true"))
                .goes(DesignPhase.DEEP_DIVE));
        DeepDiveQuestion dive = deadCache(candidate);
        SimulationOutcome outcome = candidate
                .runs("dead-cache", Map.of())
                .now()
                .results()
                .last(dive)
                .orElseThrow()
                .outcome();
        assertThat(candidate
                        .now()
                        .results()
                        .describe(Optional.of(dive), outcome, "")
                        .report())
                .contains("Click Processor was 100% busy", "this hits " + DEDUP, "It didn't hold.", "Assumed: ");
    }

    @Test
    void aRunThatRestedOnAMisunderstandingIsTakenBackButAFixKeepsIt() {
        Candidate overlooked = atDeadCache(drawing(labeled()).says(WORDS).isRelayed(NOTES.formatted("")))
                .runs("dead-cache", Map.of());
        overlooked.says("But I told you.").isRelayed(NOTES.formatted(FAILS_OPEN));
        assertThat(overlooked.now().results().last(deadCache(overlooked))).isEmpty();
        assertThat(overlooked.now().results().takesPredictions()).isFalse();

        Candidate fixed = atDeadCache(drawing(labeled())
                        .says(WORDS.replace("fail open", "shrug"))
                        .isRelayed(NOTES.formatted("")))
                .runs("dead-cache", Map.of());
        fixed.says("Then we fail open.").isRelayed(NOTES.formatted(FAILS_OPEN));
        assertThat(fixed.now().results().failed(deadCache(fixed))).isTrue();
        assertThat(fixed.now().design().hasChangedSinceRun()).isTrue();
    }

    @Test
    void aStatedRouteFollowsLaterChangesToTheDrawing() {
        Candidate candidate = drawing(labeled()).says(WORDS).isRelayed(NOTES.formatted(""));
        candidate.draws(labeled().with("Analytics Service > Report cache").text());
        assertThat(stops(candidate, "report"))
                .containsExactly("API Gateway", "Analytics Service", "Report cache", "ClickHouse");
        assertThat(stops(candidate.draws(DiagramEditor.remove(labeled().text(), DEDUP)), "click"))
                .doesNotContain(DEDUP)
                .contains("Kafka");
    }

    @Test
    void aSettingWithAnInventedQuoteIsDropped() {
        Candidate candidate =
                drawing(labeled()).says("Flink rolls up before writing.").isRelayed(NOTES.formatted(FAILS_OPEN));
        assertThat(candidate.now().design().understood().orElseThrow().decisions())
                .extracting(it -> it.subject().name())
                .containsExactly(Decision.Name.BATCHED);
    }

    @Test
    void aFaultThatIsSurvivedOnAModelsNoteIsAssumedAndNamesIt() {
        String words = WORDS.replace("If Redis is down, we fail open.", "Redis is fast.");
        DesignMeasurement flattered = finished(drawing(labeled())
                .says(words)
                .isRelayed(NOTES.formatted(FAILS_OPEN.replace("we fail open", "Redis is fast"))));

        assertThat(facts(flattered, "Fault"))
                .filteredOn(it -> it.value().equals("Survived"))
                .isNotEmpty()
                .allMatch(it -> it.assumed() && it.text().contains("carries on without it"));
        assertThat(fact(flattered, "Confirmed settings").text()).isEqualTo("ClickHouse runs on 2 machines.");
        assertThat(fact(flattered, "Routes, as read back to you").text()).contains("ClickHouse");
    }

    @Test
    void aFaultThatFailsOnAnOpenSettingSetsNoCeiling() {
        DesignMeasurement result = finished(drawing(labeled()).says(WORDS).isRelayed(NOTES.formatted("")));

        assertThat(result.failedDive().map(DeepDiveQuestion::id)).contains("dead-cache");
        assertThat(facts(result, "Fault"))
                .anyMatch(it -> it.assumed()
                        && it.text().contains("Onsite assumed that Click Processor fails without Redis dedup."));
        assertThat(ceiling(result)).isEmpty();
    }

    @Test
    void onlyRoutesThatWereSaidBackAndAgreedToAreTheCandidates() {
        Candidate unasked = drawing(labeled());
        unasked.does(unasked.now().review().confirmation(false));
        assertThat(unasked.now().review().assumptions().orElseThrow().guessedRoutes())
                .hasSize(2);

        Candidate asked = drawing(labeled()).agrees();
        assertThat(asked.now().review().assumptions().orElseThrow().guessedRoutes())
                .isEmpty();
        asked.draws(labeled().with("Analytics Service > Report cache").text());
        assertThat(asked.now().review().assumptions().orElseThrow().guessedRoutes())
                .containsExactly("report");
    }

    @Test
    void aManagedServicesSpareCapacityIsAskedAboutBeforeItDecidesAFault() {
        Candidate candidate = new Candidate("video-streaming")
                .prepares()
                .draws(Board.of("CDN > Origin shield > S3", "CDN > Playback API > Cassandra")
                        .text())
                .reviews(Trial.PEAK, Map.of())
                .runs("", Map.of())
                .goes(DesignPhase.DEEP_DIVE);
        DeepDiveQuestion emptied =
                candidate.now().interview().dive("empty-edges").orElseThrow();
        assertThat(candidate.now().review().begin(Trial.FAULT).words()).contains("How many times its peak load");

        Map<String, String> room = Map.of("Origin shield", "40", "S3", "40 times");
        candidate.reviews(Trial.FAULT, room).reviews(Trial.FAULT, room).runs(emptied.id(), Map.of());
        assertThat(candidate
                        .now()
                        .results()
                        .last(emptied)
                        .orElseThrow()
                        .outcome()
                        .busy()
                        .get("Origin shield"))
                .isLessThan(0.9);
    }

    private static DesignMeasurement finished(Candidate candidate) {
        return candidate
                .reviews(Trial.PEAK, Map.of("ClickHouse", "2"))
                .runsFaults()
                .at(40)
                .ends();
    }

    @ParameterizedTest
    @ValueSource(strings = {"url-shortener", "payment-processing"})
    void aVagueDrawingWithEveryProposalConfirmedProvesNothing(String slug) {
        Candidate candidate = new Candidate(slug)
                .prepares()
                .draws(Board.of(
                                "Load balancer > Service > Cache",
                                "Service > Database",
                                "Service > Queue > Workers > External provider")
                        .text())
                .reviews(Trial.PEAK, Map.of())
                .runsFaults()
                .at(40);
        DesignMeasurement result = candidate.ends();
        assertThat(result.measured().facts())
                .filteredOn(it -> List.of("Handled", "Survived").contains(it.value()))
                .allMatch(Fact::assumed);
        assertThat(result.rating()).isNotEqualTo(Rating.EASY);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("onsite.systemdesign.grading.DesignMeasurementTest#systems")
    void aVagueDrawingProvesNothingInEveryInterview(String slug) {
        aVagueDrawingWithEveryProposalConfirmedProvesNothing(slug);
    }

    @Test
    void aPredictionAboutOnsitesSizesStaysAssumedAfterTheCandidateSizesTheParts() {
        Candidate candidate = new Candidate("url-shortener")
                .draws(Board.of("API > DB").text())
                .agrees()
                .runs("growth", Map.of("capacity", "1"));
        DesignMeasurement result = candidate
                .draws(Board.of("API > DB").sized("API", 6).sized("DB", 3).text())
                .ends();

        assertThat(fact(result, "Prediction").text()).contains("Onsite chose the number of machines for API and DB.");
    }
}
