package onsite.systemdesign.grading;

import static onsite.systemdesign.Facts.ceiling;
import static onsite.systemdesign.Facts.fact;
import static onsite.systemdesign.Facts.facts;
import static onsite.systemdesign.Facts.headline;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import onsite.coach.memory.Rating;
import onsite.coach.session.TimedEvent;
import onsite.debrief.Fact;
import onsite.exercise.Slug;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.Board;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignBrief;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.ReferenceDesign;
import onsite.systemdesign.UnsimulatedInterview;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/// The facts and ceilings for sound and flawed designs.
@Tag("slow")
public class DesignMeasurementTest {
    private static final String PLAIN = """
            components:
              web: {kind: service, machines: 6, calls: [%s]}
              db: {kind: database, machines: %d}
              nothing: {kind: service, machines: 6}
            """;

    public static Stream<String> systems() {
        return Candidate.ALL.interviews().keySet().stream().map(Object::toString);
    }

    private static String file(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/designs", name + ".yaml"));
    }

    private static DesignMeasurement measure(String system, String design) {
        return new Candidate(system)
                .prepares()
                .draws(design)
                .agrees()
                .runsFaults()
                .at(30)
                .ends();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("systems")
    void theReferenceDesignHasNoCeilingAndAShortTask(String system) {
        Candidate candidate = new Candidate(system).prepares();
        DesignSession start = candidate.now();
        candidate
                .draws(ReferenceDesign.of(start.interview(), start.scale()).text())
                .agrees();
        DesignMeasurement result = candidate
                .goes(DesignPhase.DEEP_DIVE)
                .skips(start.interview().deepDives().size())
                .runsFaults()
                .at(30)
                .ends();
        assertThat(ceiling(result)).isEmpty();
        assertThat(result.works()).isTrue();
        assertThat(result.needsRepair()).as("%s", result.measured()).isFalse();
        assertThat(result.measured().alone()).isEmpty();
        assertThat(result.task().split("\\s+", -1)).hasSizeLessThan(530);
        assertThat(start.interview().needs())
                .noneMatch(need ->
                        (need.says() + need.missing()).matches("(?i).*\\byou (never |didn't )?(say|said|mention).*"));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("systems")
    void aDesignFromTheTextbookCanGetAYes(String system) throws IOException {
        Map<?, ?> designs = new Yaml().load(file("textbook"));
        DesignMeasurement result = measure(system, drawing(Objects.requireNonNull(designs.get(system))));
        assertThat(result.works()).as("%s", result.measured()).isTrue();
        assertThat(result.measured().rulesOutYes()).isFalse();
    }

    static Stream<String> temptations() throws IOException {
        Map<String, ?> designs = new Yaml().load(file("tempting"));
        return designs.keySet().stream();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("temptations")
    void aTemptingDesignLosesTheFaultThatASoundOneSurvives(String system) throws IOException {
        Map<String, ?> sound = new Yaml().load(file("textbook"));
        Map<String, Map<String, ?>> all = new Yaml().load(file("tempting"));
        Map<String, ?> tempting = Objects.requireNonNull(all.get(system));
        DesignInterview interview = Candidate.interview(system);
        DeepDiveQuestion dive =
                interview.dive(String.valueOf(tempting.get("loses"))).orElseThrow();

        DesignMeasurement good = measure(system, drawing(Objects.requireNonNull(sound.get(system))));
        DesignMeasurement bad = measure(system, drawing(Objects.requireNonNull(tempting.get("components"))));

        assertThat(ceiling(good)).isEmpty();
        assertThat(good.failedDive()).isEmpty();
        assertThat(List.of(good, bad))
                .allMatch(it -> fact(it, "Peak load").value().equals("Handled"));
        assertThat(bad.failedDive()).contains(dive);
    }

    private static String drawing(Object components) {
        return new Yaml().dump(Map.of("components", components));
    }

    @ParameterizedTest
    @ValueSource(strings = {"url-shortener", "payment-processing", "news-feed"})
    void aLaptopGetsNoYes(String system) throws IOException {
        assertALaptopGetsNoYes(system);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("systems")
    void aLaptopGetsNoYesInEveryInterview(String system) throws IOException {
        assertALaptopGetsNoYes(system);
    }

    private static void assertALaptopGetsNoYes(String system) throws IOException {
        DesignMeasurement result = new Candidate(system)
                .prepares()
                .draws(file("laptop"))
                .agrees()
                .at(30)
                .ends();

        assertThat(result.works()).isFalse();
        assertThat(ceiling(result)).as("%s", result.measured()).contains(Grade.NO);
    }

    @Test
    void aChatHasToDeliver() throws IOException {
        assertThat(headline(measure("chat-system", file("chat-without-delivery"))))
                .startsWith("As Onsite read your drawing, nobody receives a message.");
    }

    @Test
    void namesAndTheOrderOfDrawingDontDecideWhatAFaultHits() throws IOException {
        assertThat(facts(measure("url-shortener", file("two-caches")), "Fault"))
                .extracting(Fact::value)
                .containsExactly("Survived", "Survived");
    }

    @Test
    void aSoundDesignInTheOldFormatHasNoCeiling() throws IOException {
        assertThat(ceiling(measure("url-shortener", file("good-candidate")))).isEmpty();
    }

    @Test
    void aSkippedFaultIsNeitherSurvivedNorFailed() {
        DesignMeasurement result = new Candidate("url-shortener")
                .prepares()
                .draws(PLAIN.formatted("db", 3))
                .agrees()
                .ends();

        assertThat(facts(result, "Fault")).extracting(Fact::value).containsExactly("Not run", "Not run");
        assertThat(headline(result)).isEqualTo("Your design handled the peak load, but wasn't tested with a fault.");
        assertThat(ceiling(result)).isEmpty();
        assertThat(result.rating()).isEqualTo(Rating.HARD);
    }

    @Test
    void anOverloadOnTheCandidatesOwnSizesRulesOutAYes() {
        DesignMeasurement result =
                measure("url-shortener", PLAIN.formatted("db", 1).replaceFirst("machines: 6", "machines: 1"));

        assertThat(fact(result, "Peak load").value()).isEqualTo("Overloaded");
        assertThat(ceiling(result)).contains(Grade.NO);
        assertThat(result.needsRepair()).isTrue();
    }

    @Test
    void anOverloadOnGuessedRoutesSetsNoCeiling() {
        DesignMeasurement result = new Candidate("url-shortener")
                .draws(PLAIN.formatted("db", 1).replaceFirst("machines: 6", "machines: 1"))
                .at(30)
                .ends();

        assertThat(fact(result, "Peak load").text()).contains("Onsite guessed the route");
        assertThat(headline(result))
                .isEqualTo(
                        "Your design couldn't handle the peak load. But Onsite had to assume some things, so that may not be true of your design.");
        assertThat(ceiling(result)).isEmpty();
        assertThat(result.rating()).isEqualTo(Rating.HARD);
    }

    @Test
    void aFailureOnOnsitesSizesIsAssumedAndSetsNoCeiling() {
        DesignMeasurement result = measure(
                "video-streaming",
                Board.of("CDN > Origin shield > S3", "CDN > Playback API > Cassandra")
                        .text());

        assertThat(facts(result, "Fault"))
                .filteredOn(it -> !it.value().equals("Survived"))
                .isNotEmpty()
                .allMatch(it -> it.assumed() && it.text().contains("Onsite chose the "));
        assertThat(ceiling(result)).isEmpty();
    }

    @Test
    void aBoxThatMayBeTheStoreSetsNoCeiling() {
        DesignMeasurement result =
                measure("url-shortener", Board.of("API > Links").text());

        assertThat(fact(result, "Required path").text()).contains("Onsite assumed that no data is kept in Links.");
        assertThat(ceiling(result)).isEmpty();
    }

    @Test
    void withoutADrawingOnlyAnEarlyEndDoesntCount() {
        DesignMeasurement early = new Candidate("url-shortener").at(5).ends();
        DesignMeasurement late = new Candidate("url-shortener").at(30).ends();

        assertThat(early.counts()).isFalse();
        assertThat(headline(early)).endsWith("The interview ended too early for a grade.");
        assertThat(late.counts()).isTrue();
        assertThat(late.needsRepair()).isFalse();
        assertThat(ceiling(late)).contains(Grade.NO);
    }

    @Test
    void aDrawingThatCantRunIsLeftToTheGrader() {
        DesignMeasurement result = new Candidate("url-shortener")
                .draws(PLAIN.formatted("nowhere", 3))
                .at(30)
                .ends();

        assertThat(fact(result, "Drawing").text()).contains("nowhere");
        assertThat(ceiling(result)).isEmpty();
        assertThat(result.counts()).isTrue();
        assertThat(result.needsRepair()).isTrue();
    }

    @Test
    void aRehearsalAndARepairDontCount() {
        DesignMeasurement rehearsal = new Candidate("url-shortener")
                .does(new DesignEvent.Rehearse())
                .draws(PLAIN.formatted("db", 3))
                .at(30)
                .ends();
        var begin = DesignEvent.Begin.plain(Level.SENIOR, PLAIN.formatted("db", 3), "");
        DesignMeasurement repair = DesignMeasurement.of(new DesignSession(
                Candidate.interview("url-shortener"), List.of(new TimedEvent<DesignEvent>(begin, Instant.EPOCH))));

        assertThat(List.of(rehearsal, repair)).noneMatch(DesignMeasurement::counts);
        assertThat(headline(rehearsal)).contains("You read the worked design first");
        assertThat(headline(repair)).endsWith("A repair gets no grade.");
    }

    @Test
    void aPastedQuestionOnlyNeedsADrawing() {
        DesignInterview pasted =
                UnsimulatedInterview.of(new Slug("pasted"), DesignBrief.withoutFacts("Design a parking garage."));
        DesignMeasurement drawn =
                new Candidate(pasted, "").draws(Board.of("API").text()).at(30).ends();

        assertThat(ceiling(drawn)).isEmpty();
        assertThat(drawn.counts()).isTrue();
        assertThat(drawn.needsRepair()).isFalse();
        assertThat(drawn.task()).startsWith("Design a parking garage.");
        assertThat(ceiling(new Candidate(pasted, "").at(30).ends())).contains(Grade.NO);
    }

    @Test
    @Tag("long")
    void aFaultThatOurOwnDesignFailsIsReportedButSetsNoCeiling() {
        String reference = Candidate.interview("distributed-cache").reference().text();
        Candidate candidate = new Candidate("distributed-cache")
                .prepares()
                .draws(reference)
                .agrees()
                .runsFaults()
                .runs("cleared", Map.of());

        assertThat(candidate
                        .now()
                        .results()
                        .failed(candidate.now().interview().dive("cleared").orElseThrow()))
                .isTrue();
        DesignMeasurement result = candidate.ends();
        assertThat(headline(result)).contains("survived 2 of the 3 faults");
        assertThat(facts(result, "Extra fault")).hasSize(1);
        assertThat(ceiling(result)).isEmpty();
    }

    @Test
    void faultsHitTheFinalDesign() {
        Candidate candidate = new Candidate("url-shortener")
                .prepares()
                .draws(PLAIN.formatted("db", 3))
                .runsFaults();
        String cheap = PLAIN.formatted("cache", 1) + "  cache: {kind: cache, machines: 3, misses: [db]}";
        DesignMeasurement result = candidate.draws(cheap).agrees().ends();

        assertThat(result.failedDive().map(DeepDiveQuestion::id)).contains("dead-cache");
        assertThat(ceiling(result)).contains(Grade.YES);
    }

    @Test
    void estimatesAfterTheFirstSimulationAreLeftOut() {
        DesignMeasurement result = new Candidate("url-shortener")
                .estimates("requests", "7000")
                .estimates("codes", "3M * 1825")
                .draws(PLAIN.formatted("db", 3))
                .runs("", Map.of())
                .prepares()
                .ends();
        assertThat(facts(result, "Estimate"))
                .hasSize(2)
                .noneMatch(it -> it.text().contains("Storage"));
    }

    @Test
    void givingUpOnTheDataIsNoAnswer() {
        for (String call : new String[] {
            "{to: db, wait: false}",
            "{to: db, timeout: 0.01ms, required: false}",
            "{to: db, timeout: 10ms, required: false}",
            "{to: db, timeout: 10ms, fallback: nothing}"
        }) {
            DesignMeasurement result = new Candidate("url-shortener")
                    .prepares()
                    .draws(PLAIN.formatted(call, 2))
                    .ends();
            assertThat(result.works()).as(call).isFalse();
        }
    }

    @Test
    void workThatPilesUpInTheBackgroundIsntDone() {
        String design =
                PLAIN.formatted("db, {to: slow, wait: false, for: click}", 3) + "  slow: {kind: worker, machines: 1}";
        assertThat(fact(measure("url-shortener", design), "Peak load").value()).isEqualTo("Overloaded");
    }

    @Test
    void aSingleMachineIsFound() {
        String design = "components:\n  lb: {kind: balancer, machines: 1, calls: [web]}\n"
                + PLAIN.formatted("db", 3).replace("components:\n", "");
        DesignMeasurement result = measure("url-shortener", design);

        assertThat(fact(result, "Losing a machine").text()).startsWith("When LB lost a machine");
        assertThat(result.needsRepair()).isTrue();
        assertThat(result.measured().rulesOutYes()).isFalse();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("systems")
    void everyTableOfSpeedsIsRight(String system) {
        aServiceMaxesOutWhereTheTableOfSpeedsSays(system);
    }

    @ParameterizedTest
    @ValueSource(strings = {"url-shortener", "event-pipeline"})
    void aServiceMaxesOutWhereTheTableOfSpeedsSays(String system) {
        var candidate = new Candidate(system).prepares();
        DesignSession now = candidate
                .draws("components: {web: {kind: service, machines: 40}}")
                .runs("growth", Map.of())
                .now();
        SimulationOutcome run = now.results()
                .last(now.interview().dive("growth").orElseThrow())
                .orElseThrow()
                .outcome();
        double one = ComponentKind.SERVICE.slots()
                / now.interview().speeds().service(ComponentKind.SERVICE).mean();
        assertThat(run.capacity()).isCloseTo(40 * one, withinPercentage(1));
        assertThat(now.design().drawn((_, _) -> {}).orElseThrow().limit(run))
                .contains(
                        "In this system, one machine of Web serves %s/s. It has 40, and every request reaches it once."
                                .formatted(Quantity.of(one)));
    }

    @Test
    void anOutageIsTheHeadline() {
        DesignMeasurement result = measure("booking-system", """
                entry: lb
                components:
                  lb: {kind: balancer, machines: 2, calls: [api]}
                  api:
                    kind: service
                    machines: 12
                    calls:
                      - {to: cache, for: calendar, timeout: 50ms, fallback: db}
                      - {to: db, for: book}
                      - {to: db, for: price}
                      - {to: queue, for: book, wait: false}
                  cache: {kind: cache, machines: 5, misses: [db]}
                  db: {kind: database, machines: 6}
                  queue: {kind: queue, machines: 2, calls: [worker]}
                  worker: {kind: worker, machines: 10, calls: [{to: provider, timeout: 5s, retries: 3, key: true}]}
                  provider: {kind: external}
                """);

        assertThat(result.failedDive().map(DeepDiveQuestion::id)).contains("price-upload");
        assertThat(headline(result)).doesNotContain("handled", "survived");
    }

    @Test
    void onlyRecordedPredictionsAreCompared() {
        DesignMeasurement result = new Candidate("url-shortener")
                .draws(PLAIN.formatted("db", 3))
                .agrees()
                .runs("dead-cache", Map.of("errors", "100"))
                .runs("hot-link", Map.of())
                .ends();

        assertThat(facts(result, "Prediction"))
                .containsExactly(new Fact(
                        "Prediction",
                        "Off",
                        "When DB lost a machine, you predicted an error rate of 100%, and it was 0%."));
    }
}
