package onsite.systemdesign.grading;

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
import onsite.exercise.interview.Grade;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.grading.DesignScorecard.Topic;
import onsite.systemdesign.session.DesignSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/// Designs that aren't ours, by a candidate who asks everything and estimates well.
@Tag("slow")
public class MarksTest {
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

    private static DesignScorecard marks(String system, String design) {
        return new Candidate(system)
                .prepares()
                .draws(design)
                .runsFaults()
                .at(30)
                .ends();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("systems")
    void aDesignFromTheTextbookGetsAYes(String system) throws IOException {
        Map<?, ?> designs = new Yaml().load(file("textbook"));
        DesignScorecard marks = marks(system, drawing(Objects.requireNonNull(designs.get(system))));
        assertThat(marks.points()).as("%s", marks).isGreaterThanOrEqualTo(14);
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

        DesignScorecard good = marks(system, drawing(Objects.requireNonNull(sound.get(system))));
        DesignScorecard bad = marks(system, drawing(Objects.requireNonNull(tempting.get("components"))));

        assertThat(good.points(Topic.PEAK) + good.points(Topic.FAULTS))
                .as("%s", good)
                .isEqualTo(6);
        assertThat(bad.points(Topic.PEAK)).as("%s", bad).isEqualTo(2);
        assertThat(bad.rows().stream()
                        .filter(row -> row.topic() == Topic.FAULTS)
                        .flatMap(row -> row.flaw().flatMap(DesignScorecard.Flaw::dive).stream()))
                .extracting(DeepDiveQuestion::id)
                .containsExactly(dive.id());
    }

    private static String drawing(Object components) {
        return new Yaml().dump(Map.of("components", components));
    }

    @ParameterizedTest
    @ValueSource(strings = {"url-shortener", "payment-processing", "news-feed"})
    void aLaptopOnlyEarnsItsEstimates(String system) throws IOException {
        assertALaptopOnlyEarnsItsEstimates(system);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("systems")
    void aLaptopOnlyEarnsItsEstimatesInEveryInterview(String system) throws IOException {
        assertALaptopOnlyEarnsItsEstimates(system);
    }

    private static void assertALaptopOnlyEarnsItsEstimates(String system) throws IOException {
        DesignScorecard marks =
                new Candidate(system).prepares().draws(file("laptop")).at(30).ends();
        assertThat(marks.points()).isEqualTo(marks.points(Topic.ESTIMATES)).isEqualTo(3);
        assertThat(marks.vote()).contains(Grade.STRONG_NO);
    }

    @Test
    void aChatHasToDeliver() throws IOException {
        assertThat(marks("chat-system", file("chat-without-delivery")).headline())
                .containsExactly("As Onsite read your drawing, nobody receives a message.");
    }

    @Test
    void namesAndTheOrderOfDrawingDontDecideWhatAFaultHits() throws IOException {
        assertThat(marks("url-shortener", file("two-caches")).points(Topic.FAULTS))
                .isEqualTo(4);
    }

    @Test
    void aSoundDesignInTheOldFormatStillGetsAYes() throws IOException {
        assertThat(marks("url-shortener", file("good-candidate")).points()).isGreaterThanOrEqualTo(14);
    }

    @Test
    void nobodyGetsPointsForFaultsThatTheySkipped() {
        DesignScorecard marks = new Candidate("url-shortener")
                .prepares()
                .draws(PLAIN.formatted("db", 3))
                .ends();
        assertThat(marks.points(Topic.FAULTS)).isZero();
        assertThat(marks.points(Topic.PREDICTIONS)).isZero();
        assertThat(marks.headline()).contains("You skipped both faults.");
    }

    @Test
    @Tag("long")
    void aFailedFaultThatEarnsNoPointsIsNotCalledSurvived() {
        String reference = Candidate.interview("distributed-cache").reference().text();
        Candidate candidate = new Candidate("distributed-cache")
                .prepares()
                .draws(reference)
                .runsFaults()
                .runs("cleared", Map.of());

        assertThat(candidate
                        .now()
                        .results()
                        .failed(candidate.now().interview().dive("cleared").orElseThrow()))
                .isTrue();
        assertThat(candidate.ends().headline()).startsWith("Your design survived the two faults that count.");
    }

    @Test
    void faultsHitTheFinalDesign() {
        Candidate candidate = new Candidate("url-shortener")
                .prepares()
                .draws(PLAIN.formatted("db", 3))
                .runsFaults();
        String cheap = PLAIN.formatted("cache", 1) + "  cache: {kind: cache, machines: 3, misses: [db]}";
        assertThat(candidate.draws(cheap).ends().points(Topic.FAULTS)).isEqualTo(2);
    }

    @Test
    void questionsAndEstimatesAfterTheFirstSimulationEarnNothing() {
        DesignScorecard marks = new Candidate("url-shortener")
                .estimates("requests", "7000")
                .estimates("codes", "3M * 1825")
                .draws(PLAIN.formatted("db", 3))
                .runs("", Map.of())
                .prepares()
                .ends();
        assertThat(marks.points(Topic.QUESTIONS)).isZero();
        assertThat(marks.points(Topic.ESTIMATES)).isEqualTo(2);
        assertThat(marks.rows().get(1).measured()).isEqualTo("You didn't estimate “Storage for 5 years”.");
    }

    @Test
    void skippedEstimatesShareOneSentence() {
        DesignScorecard marks = new Candidate("url-shortener")
                .estimates("requests", "7000")
                .draws(PLAIN.formatted("db", 3))
                .ends();
        assertThat(marks.rows().stream()
                        .filter(row -> row.topic() == Topic.ESTIMATES)
                        .map(row -> row.measured()))
                .containsExactly("You didn't estimate “Storage for 5 years” or “Codes used in 5 years”.");
    }

    @Test
    void givingUpOnTheDataIsNoAnswer() {
        for (String call : new String[] {
            "{to: db, wait: false}",
            "{to: db, timeout: 0.01ms, required: false}",
            "{to: db, timeout: 10ms, required: false}",
            "{to: db, timeout: 10ms, fallback: nothing}"
        }) {
            DesignScorecard marks = new Candidate("url-shortener")
                    .prepares()
                    .draws(PLAIN.formatted(call, 2))
                    .ends();
            assertThat(marks.works()).as(call).isFalse();
        }
    }

    @Test
    void workThatPilesUpInTheBackgroundIsntDone() {
        String design =
                PLAIN.formatted("db, {to: slow, wait: false, for: click}", 3) + "  slow: {kind: worker, machines: 1}";
        assertThat(new Candidate("url-shortener")
                        .prepares()
                        .draws(design)
                        .ends()
                        .headline())
                .containsExactly("Your design can't handle the busiest hour.");
    }

    @Test
    void aSingleMachineIsFound() {
        String design = "components:\n  lb: {kind: balancer, machines: 1, calls: [web]}\n"
                + PLAIN.formatted("db", 3).replace("components:\n", "");
        DesignScorecard marks = marks("url-shortener", design);
        assertThat(marks.points(Topic.MACHINES)).isZero();
        assertThat(marks.vote()).contains(Grade.YES);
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
    void anOutageIsTheHeadlineAndTheWeakestMomentWhateverElseCostPoints() {
        DesignScorecard marks = marks("booking-system", """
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

        DesignScorecard.Flaw weakest = marks.weakest().orElseThrow();
        assertThat(weakest.dive().map(DeepDiveQuestion::id)).contains("price-upload");
        assertThat(marks.headline()).containsExactly(weakest.headline());
    }

    @Test
    void aHeadlineCountsTheWrongPredictions() {
        var off = new DesignScorecard.Flaw("One of your predictions was off.", "", "", Instant.EPOCH);
        var skipped = new DesignScorecard.Flaw("You skipped a prediction.", "", "", Instant.EPOCH);

        assertThat(DesignScorecard.Flaw.first(List.of(off, off, skipped)).map(DesignScorecard.Flaw::headline))
                .contains("Two of your predictions were off.");
    }

    @Test
    void aMissedPredictionSaysHowCloseItHadToBeOrWhatWasLeftOpen() {
        assertThat(predictions(Map.of("errors", "0", "latency", "under 90000 ms")))
                .contains("Your number had to be within a factor of 2.");
        assertThat(predictions(Map.of("errors", "100"))).contains(" percentage points.");
        assertThat(predictions(Map.of("errors", "0"))).contains("you didn't answer “What's the p99");
    }

    private static String predictions(Map<String, String> predicted) {
        var candidate = new Candidate("url-shortener").prepares().draws(PLAIN.formatted("db", 3));
        candidate.now().interview().faults().forEach(dive -> candidate.runs(dive.id(), predicted));
        return candidate.ends().rows().stream()
                .filter(row -> row.topic() == Topic.PREDICTIONS)
                .map(Object::toString)
                .findFirst()
                .orElseThrow();
    }
}
