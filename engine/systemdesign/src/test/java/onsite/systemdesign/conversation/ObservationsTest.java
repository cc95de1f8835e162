package onsite.systemdesign.conversation;

import static onsite.systemdesign.Facts.ceiling;
import static onsite.systemdesign.Facts.facts;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.interviewer.Evidence;
import onsite.interviewer.Move;
import onsite.interviewer.Observation;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;
import onsite.interviewer.TurnResult;
import onsite.rubrics.Turn;
import onsite.systemdesign.Board;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.Invariant;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.grading.DesignMeasurement;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignPhase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Estimates and predictions count whenever they're said, until a result shows.
@Tag("slow")
class ObservationsTest {
    private static final String SOUND =
            Board.of("API > DB").sized("API", 4).sized("DB", 3).text();
    private static final String SAID =
            "100 million clicks a day over 86,400 is about 1,150 a second, times 10 is 11,500 a second.";

    private static Candidate clicks() {
        return new Candidate("ad-clicks");
    }

    private static String note(String about, String value, String quote) {
        return "{'about': '%s', 'value': '%s', 'quote': '%s'}".formatted(about, value, quote);
    }

    private static String load(Candidate candidate) {
        return candidate.now().interview().estimates().stream()
                .filter(Estimate::load)
                .findFirst()
                .orElseThrow()
                .id();
    }

    private static boolean earnsLoad(Candidate candidate) {
        return candidate.now().sheet().groundwork().hasLoad();
    }

    @Test
    void anEstimateCountsWhileClarifyingAndIsNotAskedAgain() {
        Candidate candidate = clicks();
        candidate.isHeard(
                SAID, note("estimate " + load(candidate), "100M / 86400 * 10 = 11500/s", "is 11,500 a second"));
        assertThat(earnsLoad(candidate)).isTrue();
        assertThat(candidate.goes(DesignPhase.ESTIMATE).heard()).doesNotContain("How many requests");
    }

    @Test
    void aRuleOnlyProposesAnEstimateAndAYesConfirmsIt() {
        Candidate candidate = clicks();
        assertThat(candidate.talks(SAID)).startsWith("I have 11,");
        assertThat(earnsLoad(candidate)).isFalse();
        candidate.talks("Yes.");
        assertThat(earnsLoad(candidate)).isTrue();
    }

    @Test
    void aModelWithoutAPassOnlyProposes() {
        Candidate candidate = clicks();
        candidate.tells(
                SAID,
                "{'say': '', 'heard': [%s]}"
                        .formatted(note(
                                "estimate " + load(candidate), "100M / 86400 * 10 = 11500/s", "is 11,500 a second")));
        assertThat(earnsLoad(candidate)).isFalse();
        assertThat(earnsLoad(candidate.does(new DesignEvent.Accept()))).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            It is a lot of traffic.          | a lot of traffic
            It is a lot of traffic.          | is 11,500 a second
            My guess is about 9,000 a second. | about 9,000 a second
            """)
    void anInventedNumberOrCalculationEarnsNothing(String said, String quote) {
        for (String value : List.of("100M / 86400 * 10 = 11500/s", "100M / 86400 * 8 = 9000/s")) {
            Candidate candidate = clicks();
            assertThat(earnsLoad(candidate.isHeard(said, note("estimate " + load(candidate), value, quote))))
                    .as(value)
                    .isFalse();
        }
    }

    @Test
    void aFractionOfAnEarlierEstimateGetsANewReply() {
        Candidate candidate = clicks().goes(DesignPhase.ESTIMATE);
        String first = candidate.talks("Clicks are 26 million a day, over 86,400, times 10, so about 3,000 a second.");
        assertThat(candidate.talks("Reports are one fiftieth of that, so about 60 a second."))
                .contains("60/s")
                .isNotEqualTo(first);
    }

    @Test
    void anEstimateCountsAfterDrawingButNotAfterARun() {
        Candidate early = clicks().draws(SOUND);
        assertThat(earnsLoad(early.estimates(load(early), "100M / 86400 * 10"))).isTrue();

        Candidate late = clicks().draws(SOUND).runs("", Map.of());
        assertThat(late.estimates(load(late), "100M / 86400 * 10").now().sheet().estimates())
                .isEmpty();
    }

    @Test
    void anEstimateThatIsntRecordedGetsNoFactAndNoCeiling() {
        DesignMeasurement result = clicks().draws(SOUND).agrees().at(40).ends();
        assertThat(result.works()).isTrue();
        assertThat(facts(result, "Estimate")).isEmpty();
        assertThat(ceiling(result)).isEmpty();
    }

    @Test
    void aPredictionInWordsFreezesWithItsRun() {
        Candidate candidate = new Candidate("url-shortener").draws(SOUND).goes(DesignPhase.DEEP_DIVE);
        DeepDiveQuestion dive = candidate.now().current().orElseThrow();
        assertThat(candidate.talks("I'd expect 5% to fail, and a p99 of 40 ms."))
                .endsWith("Shall I run it?");
        Map<String, String> predicted = candidate.now().results().predictionsFor(dive);
        assertThat(predicted).containsOnlyKeys("errors", "latency");

        candidate
                .runs(dive.id(), predicted)
                .does(new DesignEvent.Observe(new Observation.Prediction(dive.id(), "errors", "0", Evidence.ENTERED)));
        assertThat(candidate.now().observations().predicted(dive)).isEqualTo(predicted);
    }

    @Test
    void anInvariantThatWasExplainedEarlyIsNotAsked() {
        Candidate candidate = new Candidate("url-shortener").draws(SOUND);
        Invariant first = candidate.now().invariants().getFirst();
        candidate.isHeard("Codes come from a counter.", note(first.topic(), "A counter", "from a counter"));
        assertThat(candidate.goes(DesignPhase.WRAP_UP).now().openInvariant()).isNotEqualTo(Optional.of(first));
    }

    private static Candidate askedForASize() {
        Candidate candidate =
                new Candidate("booking-system").draws(Board.of("API > Postgres").text());
        return candidate.does(candidate.now().review().begin(DesignEvent.Trial.PEAK));
    }

    private static List<String> sizes(Candidate candidate) {
        return candidate.now().design().understood().orElseThrow().decisions().stream()
                .map(Decision::value)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Let's say 4.                                                | 4
            Two, one plus a standby.                                    | 2
            I'd never run one machine for that, so make it 3 machines.  | 3
            One correction: price changes don't go to the payment queue. |
            """)
    void onlyANumberThatIsGivenAsTheAnswerBecomesASize(String said, String size) {
        Candidate candidate = askedForASize();
        candidate.talks(said);
        assertThat(sizes(candidate)).isEqualTo(size == null ? List.of() : List.of(size));
    }

    @Test
    void aSizeCanBeSaidAgainAndALongerYesGoesOn() {
        Candidate candidate = askedForASize();
        candidate.talks("1");
        candidate.talks("Three, a primary and two read replicas, so we survive losing the cache.");
        assertThat(sizes(candidate)).containsExactly("3");
        assertThat(candidate.talks("Yes, go ahead and run it.")).isEqualTo("Okay.");
        assertThat(candidate.talks("Yes, but the arrow is wrong.")).contains("Correct it");
    }

    @Test
    void aMissingEstimateIsHeardByItsNameAtAnyStage() {
        assertThat(askedForASize().talks("Bookings at peak is 21 a second, like I said."))
                .startsWith("I have 21/s for “Bookings at peak.”");
    }

    @Test
    void aPredictionWhoseNumberWasNotSaidIsShownBeforeTheRun() {
        Candidate candidate = new Candidate("url-shortener").draws(SOUND).goes(DesignPhase.DEEP_DIVE);
        DeepDiveQuestion dive = candidate.now().current().orElseThrow();

        TurnResult turn = candidate.movesOn(
                "None fail, and the p99 goes to around a second. Run it.",
                note("prediction errors", "0%", "None fail") + ","
                        + note("prediction latency", "1000 ms", "around a second"));

        assertThat(turn.heard().all(Observation.MoveOn.class)).isEmpty();
        assertThat(candidate.heard()).contains("I have 1000 ms").doesNotContain("0%");
        assertThat(candidate.now().results().predictionsFor(dive)).containsEntry("latency", "1000 ms");
    }

    @ParameterizedTest
    @ValueSource(strings = {"under 500 ms", "<500 ms", "100-500 ms"})
    void aBoundOrARangeIsNoPredictionOfATime(String value) {
        Candidate candidate = new Candidate("url-shortener").draws(SOUND).goes(DesignPhase.DEEP_DIVE);
        DeepDiveQuestion dive = candidate.now().current().orElseThrow();

        candidate.movesOn(
                "Under 1% fail, and the p99 is " + value + ". Run it.",
                note("prediction errors", "under 1%", "Under 1% fail") + ","
                        + note("prediction latency", value, "the p99 is " + value));

        assertThat(candidate.now().results().predictionsFor(dive)).containsOnlyKeys("errors");
        assertThat(candidate.now().runs().first(dive)).isEmpty();
    }

    @Test
    void askingToEndOpensNoFurtherQuestion() {
        Candidate candidate = new Candidate("url-shortener").draws(SOUND).goes(DesignPhase.DEEP_DIVE);

        assertThat(candidate.movesOn("Next one, please.", "").heard().all(Observation.MoveOn.class))
                .hasSize(1);
        assertThat(candidate
                        .movesOn("Let's end it here.", note("end", "yes", "end it here"))
                        .heard()
                        .observations())
                .isEmpty();
        assertThat(candidate.heard()).contains("End interview");
    }

    @Test
    void aSizeIsOnlyTakenIfNoLaterNumberCouldBeMeant() {
        Candidate candidate =
                new Candidate("url-shortener").draws(Board.of("API > DB").text());
        candidate.does(candidate.now().review().begin(DesignEvent.Trial.PEAK));

        assertThat(candidate.talks("With 5% misses, that's six machines flat out. I'd run 24."))
                .contains("which number");
        assertThat(candidate.talks("24")).contains("24 machines");
    }

    @Test
    void aYesWithAFewMoreWordsConfirmsAGuess() {
        Candidate candidate = clicks().does(DesignEvent.Talk.unprompted(
                Reply.about(Move.ANSWER, new Topic.Guess("Is there a budget?"), "Do you mean that?")));

        candidate.talks("Yes, exactly.");
        assertThat(candidate.heard()).contains("$");
    }

    @Test
    void aSpokenPredictionIsSaidBackBecauseItMayBeMisheard() {
        Candidate candidate = new Candidate("url-shortener").draws(SOUND).goes(DesignPhase.DEEP_DIVE);
        Turn heard = DesignTurns.request(candidate.now(), "15% fail.")
                .check("{\"say\": \"\", \"heard\": [%s]}"
                        .formatted(note("prediction errors", "15%", "15% fail").replace('\'', '"')))
                .orElseThrow();
        var listener = new DesignListener(candidate.now());

        assertThat(listener.reasonToWait(heard, true).orElseThrow()).contains("I have 15%");
        assertThat(listener.reasonToWait(heard, false)).isEmpty();

        candidate.isHeard("15% fail.", note("prediction errors", "15%", "15% fail"));
        assertThat(new DesignListener(candidate.now()).reasonToWait(heard, true))
                .as("only once")
                .isEmpty();
    }

    @Test
    void aCorrectionReplacesTheNoteOnTheTables() {
        Candidate candidate = clicks().isHeard("One table, keyed by ad.", note("data", "Keyed by ad", "keyed by ad"))
                .isHeard(
                        "Actually, the key is the impression.",
                        note("data", "Keyed by impression", "the key is the impression"));

        assertThat(candidate
                        .now()
                        .observations()
                        .description("data")
                        .orElseThrow()
                        .summary())
                .isEqualTo("Keyed by impression");
    }
}
