package onsite.systemdesign.estimates;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignPhase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EstimateReadingTest {
    private static final String DESIGN = "payment-processing";
    private static final String RATE = "10M a day over ~100k seconds is 100/s, times 5 is about 500 TPS";

    private final Candidate candidate = new Candidate(DESIGN, "").goes(DesignPhase.ESTIMATE);

    private static String read(String id, String text) {
        Estimate estimate = Candidate.interview(DESIGN).estimates().stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow();
        CalculationStep last =
                EstimateReading.of(text, estimate, Map.of()).steps(Map.of()).getLast();
        return last.result().map(estimate::words).orElse(last.trouble());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        requests | 30M a day over ~100k seconds is 300/s, times 5 is about 1500 TPS | 1,500/s
        storage | 30M * 2KB = 60GB/day, ~22TB a year, so 150TB for 7 years | 150 TB
        requests | thirty million a day over a hundred thousand seconds, times five | 1,500/s
        requests | 300/s times five | 1,500/s
        requests | 30M a day is 350 a second. Peak is 5x, so 1750. | 1,750/s
        requests | 30M a day is 350 a second, so about 1750 at peak | 1,750/s
        requests | 350/s on average, 1750/s at peak | 1,750/s
        requests | About 1500/s, because 30M a day over 100k is 300/s, times 5 | 1,500/s
        requests | 300/s times 5 is 1500/s, so 3 servers | 1,500/s
        requests | 1500 payments/s and 4500 lookups/s, so 6000/s in total | 6,000/s
        requests | 30M / 86400 = 347, x5 = 1735, x4 = ~7k | 7,000/s
        requests | 1500/s, no, actually 2500/s | 2,500/s
        storage | 30M payments a day, 2 KB each, for seven years, that's 150 terabytes | 150 TB
        storage | 22 TB a year, so 150 TB over 7 years, times 3 replicas is 450 TB | 450 TB
        storage | 2.5 terabytes | 2.5 TB
        storage | 60GB a day times 365 is 22TB, times 7 is 154TB | 154 TB
        requests | 1500/s or 3000/s | Do you mean 1,500/s or 3,000/s?
        requests | 1500 to 1800 TPS | 1,650/s
            requests | 1500 to 3000 TPS | Do you mean 1,500/s or 3,000/s?
        storage | 150 TB raw, 450 TB with replicas | Do you mean 150 TB or 450 TB?
        requests | 300/s times 5 is 15000/s | 300/s × 5 is 1,500/s, not 15,000/s.
        storage | 30M times 2KB is 60GB a day | What does that come to for “Storage for 7 years”?
        """)
    void reasoningGetsItsResultOrAQuestion(String id, String text, String expected) {
        assertThat(read(id, text)).as(text).isEqualTo(expected);
    }

    private static String any(SplittableRandom random, String choices) {
        String[] all = choices.split("\\|", -1);
        return all[random.nextInt(all.length)];
    }

    @Test
    @Tag("long")
    void anyWordingEndsInItsLastResultAndNeverHidesASecondOne() {
        var random = new SplittableRandom(1);
        String equals = " is | = | is about |, that's | gives ~|, so roughly | comes to ";
        for (int i = 0; i < 300; i++) {
            int millions = random.nextInt(2, 90);
            int factor = random.nextInt(2, 10);
            String daily = any(random, "|We have |Okay, so ")
                    + millions
                    + any(random, "M| million|,000,000")
                    + any(random, " a day|/day| payments per day");
            String perSecond = any(random, "/s| TPS| a second| requests per second");
            int peak = 10 * millions * factor;
            String rate = daily
                    + any(random, " over | / | divided by ")
                    + any(random, "~100k seconds|100,000")
                    + any(random, equals)
                    + 10 * millions
                    + perSecond
                    + any(random, ", times | times |. Multiply that by |, x")
                    + factor
                    + any(random, equals)
                    + peak
                    + perSecond;
            assertThat(read("requests", rate)).as(rate).isEqualTo(Quantity.of(peak) + "/s");
            assertThat(read("requests", rate + ", or maybe " + 2 * peak + perSecond))
                    .as(rate)
                    .startsWith("Do you mean");

            int yearly = 2 * millions * 365;
            String size = daily + any(random, " * | times | at ") + any(random, "2KB|two kilobytes each")
                    + any(random, equals) + 2 * millions + "GB/day, ~" + yearly + " GB a year"
                    + any(random, ", so # for @ years|. Over @ years, that's #|, times @ is #")
                            .replace("#", yearly * factor + "GB")
                            .replace("@", String.valueOf(factor));
            assertThat(read("storage", size))
                    .as(size)
                    .isEqualTo(new Quantity(1e9 * yearly * factor, 1, Map.of()).toString());
        }
    }

    @Test
    void anyTextGetsAResultOrASentence() {
        var random = new SplittableRandom(2);
        for (int i = 0; i < 1_000; i++) {
            var text = new StringBuilder("5 ");
            for (int piece = random.nextInt(12); piece > 0; piece--) {
                text.append(any(random, "0|5|9e99|ten |KB|/s| a day| years| times | over | is |, so | or |(|)|\n|#|%"));
            }
            assertThat(read("requests", text.toString())).as("%s", text).isNotEmpty();
        }
    }

    @Test
    void estimatesInTheConversationEarnTheirPoints() {
        assertThat(candidate.dictates("For payments, 10M a day over ~100k seconds is 100/s"))
                .startsWith("I have 100/s for");
        assertThat(candidate.dictates("Times 5 is about 500 payments a second."))
                .startsWith("I have 500/s for “Payments at peak.”");
        assertThat(candidate.dictates("500 times 4 is 2000 requests a second."))
                .startsWith("I have 2,000/s for “Requests at peak.”");
        assertThat(candidate.dictates("10M * 2KB = 20GB/day, ~7TB a year, so 50TB for 7 years"))
                .startsWith("I have 50 TB for “Storage");
        assertThat(candidate.dictates("So that's 2000 requests a second.")).startsWith("I have 2,000/s");
        assertThat(candidate.derivedEstimates()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            About 600 payments a second. That's 10M a day over 86,400, times 5. | 600/s for “Payments at peak.”
            460/s on average, and peak is 5x | 2,300/s for “Requests at peak.”
            2300 rps, at 500 rps a box that's 5 boxes | 2,300/s for “Requests at peak.”
            20 gigs a day for seven years | 51.1 TB for “Storage for 7 years.”
            20 GB a day, 7 TB a year, so 50 TB, or 3x that with replication | 50 TB for “Storage for 7 years.”
            """)
    void theConversationReadsLikeAField(String text, String expected) {
        assertThat(candidate.dictates(text)).startsWith("I have " + expected + " I still need");
    }

    @Test
    void theCandidateSettlesWhatWasUnclear() {
        assertThat(candidate.dictates(RATE + ", or maybe 900 TPS")).isEqualTo("Do you mean 500/s or 900/s?");
        assertThat(candidate.now().sheet().estimates()).isEmpty();
        assertThat(candidate.dictates("500")).startsWith("I have 500/s for “Requests at peak.”");
        assertThat(candidate.dictates("That's only the payments.")).contains("moved it to “Payments at peak.”");
        assertThat(candidate.now().sheet().estimates()).containsEntry("requests", "");
    }

    @Test
    void numbersInPassingAreNotEstimates() {
        assertThat(List.of(
                        "We have 10 million payments a day.",
                        "Say a record is 2 KB.",
                        "Is it 1000 requests per second?",
                        "Give me one second.",
                        "I'd use 3 replicas.",
                        "Peak is five times the average."))
                .allSatisfy(text -> assertThat(candidate.dictates(text)).isEmpty());
    }

    @Test
    void aGuessAmongOtherNumbersIsStillAGuess() {
        assertThat(candidate.dictates("With 10M a day, I'd guess 3000 requests a second."))
                .startsWith("I have 3,000/s");
        assertThat(candidate.derivedEstimates()).isZero();
    }

    @Test
    void takingBackAMessageTakesBackItsEstimate() {
        assertThat(candidate.dictates(RATE)).startsWith("I have 500/s");
        assertThat(candidate.does(new DesignEvent.Withdraw()).now().sheet().estimates())
                .isEmpty();
    }

    @Test
    void wordsInAFieldAreRead() {
        assertThat(candidate.estimates("charges", RATE).derivedEstimates()).isEqualTo(1);
    }
}
