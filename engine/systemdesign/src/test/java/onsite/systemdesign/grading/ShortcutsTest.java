package onsite.systemdesign.grading;

import static onsite.systemdesign.Facts.fact;
import static onsite.systemdesign.Facts.facts;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import onsite.debrief.Fact;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Shortcuts that people tried, and honest work that looks like it.
class ShortcutsTest {
    private static final String PLAIN = """
            components:
              web: {kind: service, machines: 2, calls: [links]}
              links: {kind: database, machines: 2}
            """;
    private static final String LIMITER = """
            components:
              web: {kind: service, machines: 2, calls: [{to: counts, timeout: 2ms, required: false}%s]}
              counts: {kind: cache, machines: 2}
              db: {kind: database, machines: 2}
            """;

    private final Candidate candidate = new Candidate("url-shortener", "links=200000 budget=5500");

    @Test
    void anEstimateWithoutAUnitIsAssumed() {
        DesignMeasurement result = candidate
                .estimates("requests", "470")
                .estimates("storage", "1000")
                .draws(PLAIN)
                .ends();

        assertThat(facts(result, "Estimate")).extracting(Fact::assumed).containsExactly(false, true);
    }

    @Test
    void withoutACacheTheDatabaseLosesAMachine() {
        candidate.prepares().draws(PLAIN.replace("database, machines: 2", "database, machines: 1"));
        assertThat(candidate.goes(DesignPhase.DEEP_DIVE).heard()).startsWith("You have no cache, so Links");
        assertThat(fact(candidate.runsFaults().ends(), "Fault").text())
                .startsWith("When Links lost a machine, 100% of requests failed.");
    }

    @Test
    void withoutACacheAPopularLinkLivesOnOneMachineOfTheDatabase() {
        var large = new Candidate("url-shortener", "links=9000000 budget=15000");
        large.prepares().draws(PLAIN.replace("machines: 2", "machines: 16")).runs("hot-link", Map.of());
        assertThat(large.heard()).contains("of requests failed");
    }

    @Test
    void aMissingPartGetsAWarningAndItsRunIsPredictedAgain() {
        var limiter = new Candidate("rate-limiter", "calls=12000000 budget=5000").prepares();
        limiter.draws(LIMITER.formatted("")).runs("", Map.of()).goes(DesignPhase.DEEP_DIVE);
        assertThat(limiter.heard()).startsWith("Something is missing. Plans are in a database.");

        DeepDiveQuestion dive = limiter.now().interview().dive("unknown-keys").orElseThrow();
        limiter.runs(dive.id(), Map.of("latency", "900"));
        assertThat(limiter.heard()).startsWith("That run doesn't count");
        assertThat(limiter.goes(DesignPhase.DESIGN).now().results().last(dive)).isEmpty();
        limiter.draws(LIMITER.formatted(", {to: db, wait: false}")).runs(dive.id(), Map.of("latency", "9"));
        assertThat(limiter.now().runs().first(dive).orElseThrow().predicted()).containsEntry("latency", "9");
    }

    @Test
    void suggestionsHaveToComeFromSomewhere() {
        var search = new Candidate("search-engine").draws("components: {web: {kind: service, machines: 2}}");
        assertThat(search.now().design().drawn((_, _) -> {}).orElseThrow().unmet())
                .extracting(RequestPathRequirement::says)
                .contains("People get suggestions while they type");
    }

    @Test
    void failuresDontMakeAnyP99Right() {
        DeepDiveQuestion dive = candidate.now().interview().faults().getFirst();
        var outcome = new SimulationOutcome(1, 470, 0.12, 0.051, 0, "web", 900, Map.of(), List.of(), List.of(), 1, 0);
        var run = new DesignSession.DiveRun(Map.of("latency", "1000"), outcome, "", Instant.EPOCH);
        assertThat(PredictionComparison.isClose(dive.predict().getLast(), dive, run, candidate.now()))
                .isFalse();
    }

    @Test
    void aQuestionAboutTheDelayGetsTheDelay() {
        DesignInterview feed = Candidate.interview("news-feed");
        var outcome = new SimulationOutcome(1, 470, 0, 0.027, 1.25, "web", 900, Map.of(), List.of(), List.of(), 1, 0);
        assertThat(MetricFormat.clause(
                        feed.dive("celebrity").orElseThrow(),
                        outcome,
                        feed.objectives(),
                        candidate.now().scale()))
                .isEqualTo("the delay was 1.25 s");
    }

    @ParameterizedTest
    @CsvSource({"250 * 2, 500 / 8", "250/s * 2 s, 500 / 8", "250/s * 2, 500/s / 8"})
    void aCountThatComesFromARateIsRightWithOrWithoutUnits(String answers, String servers) {
        Candidate gateway = new Candidate("llm-gateway", "chats=6000000 budget=400000")
                .estimates("requests", "6M * 1.2 / 86400 * 3")
                .estimates("slots", answers)
                .estimates("gpus", servers);

        assertThat(gateway.derivedEstimates()).isEqualTo(3);
    }
}
