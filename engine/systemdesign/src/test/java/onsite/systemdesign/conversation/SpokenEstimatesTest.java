package onsite.systemdesign.conversation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.estimates.EstimateReading;
import onsite.systemdesign.estimates.RequiredEstimates;
import onsite.systemdesign.session.DesignSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvFileSource;

class SpokenEstimatesTest {
    /// The numbers that the sentences start from.
    private static final Map<String, String> NUMBERS = Map.ofEntries(
            Map.entry("chat-system", "people=5000000"),
            Map.entry("connections-graph", "lookups=50000000 connects=1000000 members=900000000"),
            Map.entry("distributed-cache", "pages=20000000 keys=50000000"),
            Map.entry("event-pipeline", "events=30000000000"),
            Map.entry("llm-gateway", "chats=3000000"),
            Map.entry("news-feed", "people=20000000 largest=5000000"),
            Map.entry("payment-processing", "payments=10000000"),
            Map.entry("ride-hailing", "drivers=10000 riders=5000"),
            Map.entry("surge-pricing", "quotes=30000000 events=72000000 zones=2500"),
            Map.entry("url-shortener", "links=3000000"),
            Map.entry("video-streaming", "people=200000 library=20000 uploads=400"));

    private static Estimate estimate(String design, String id) {
        return Candidate.interview(design).estimates().stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    /// The result in the estimate's unit; empty if the reading is a question.
    private static Optional<Double> read(Estimate estimate, String text) {
        return EstimateReading.of(text, estimate, Map.of())
                .result(Map.of())
                .map(result ->
                        estimate.inUnit(result).inBaseUnits() / estimate.one().inBaseUnits());
    }

    @Tag("long")
    @ParameterizedTest(name = "{2}")
    @CsvFileSource(resources = "/spoken-estimates.tsv", delimiter = '\t')
    void aSentenceIsReadAsItWasMeantAndOnlyWorkingCounts(
            String design, String id, String line, String meant, ArgumentsAccessor row) {
        String text = line.replace("\\n", "\n");
        Estimate estimate = estimate(design, id);
        Optional<Double> result = read(estimate, text);
        if (meant.equals("?")) {
            assertThat(result).as(line).isEmpty();
            return;
        }
        assertThat(result.orElse(0.0)).as(line).isCloseTo(Double.parseDouble(meant), withinPercentage(5));

        // The conversation puts the calculation into the field, where it's read again.
        String calculation = EstimateReading.of(text, estimate, Map.of()).calculation();
        assertThat(read(estimate, calculation)).as(calculation).isEqualTo(result);
        if (row.size() > 4) {
            DesignSession now = new Candidate(design, NUMBERS.getOrDefault(design, ""))
                    .estimates(id, text)
                    .now();
            assertThat(now.sheet().groundwork().derived().contains(id))
                    .as("%s: %s", line, calculation)
                    .isEqualTo("worked".equals(row.getString(4)));
        }
    }

    private static String any(SplittableRandom random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    @Test
    @Tag("long")
    void neitherScaleNorOrderNorAnAsideChangesTheAnswer() {
        var random = new SplittableRandom(3);
        Estimate requests = estimate("payment-processing", "requests");
        for (int i = 0; i < 100; i++) {
            int billions = random.nextInt(1, 900);
            int factor = random.nextInt(2, 10);
            int thousands = 10 * billions * factor;
            String working = billions + any(random, "B", "bn", " billion", " bilion", "e9", ",000M")
                    + any(random, " a day", "/day", " requests daily")
                    + any(random, " over 1e5 is ", " / 10^5 = ", " -> ", ", so ~") + 10 * billions + "k"
                    + any(random, "/s", " QPS on average", " a sec")
                    + any(random, ", times #", "\nx#", ", and peak is #x", ", times 11, sorry, #")
                            .replace("#", "" + factor);
            String answer = thousands + any(random, "k rps", ",000/s", " thousand a second");
            String text = any(random, working, working + ", call it " + answer, answer + ", because " + working)
                    + any(random, "", ", so about 20 servers", ", or 3x that with replication", " (a node does 5k/s)");
            assertThat(read(requests, text).orElse(0.0)).as(text).isCloseTo(1e3 * thousands, withinPercentage(1));
        }
    }

    @Tag("long")
    @Test
    void everyFormulaOfOursStillCountsWhereWordsAreRead() {
        for (DesignInterview interview : Candidate.ALL.interviews().values()) {
            RequiredEstimates work =
                    new Candidate(interview, "").prepares().now().sheet().groundwork();
            assertThat(work.counted()).as(interview.slug().text()).allMatch(work::earns);
        }
    }
}
