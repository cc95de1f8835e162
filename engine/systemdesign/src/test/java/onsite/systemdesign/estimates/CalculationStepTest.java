package onsite.systemdesign.estimates;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.session.DesignSession;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CalculationStepTest {
    private static final int TRIES = 2_000;

    private static CalculationStep last(String text) {
        return CalculationStep.steps(text.replace(";", "\n"), Map.of()).getLast();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    62^7 | 3.52T
                    62⁷ = 3.5 trillion | 3.5T
                    2^30 bytes | 1.07 GB
                    200M * 200 bits * 365 * 5 | 9.13 TB
                    200M messages * 1KB * 365 * 5 | 365 TB
                    ~7k rps | 7,000/s
                    about 7 K QPS | 7,000/s
                    3M * 100 / 86400 * 2 ≈ 7000/s | 7,000/s
                    3M*100 = 300M / 86400 = 3472 * 2 = 6944 | 6,944
                    300M/day = 3.5k/s | 3,500/s
                    300M/day / 24 / 3600 | 3,472/s
                    3500/s * 2x peak | 7,000/s
                    3500 x 2 (peak) # evenings | 7,000
                    3M * 500B per link | 1.5 GB
                    3M * 500 * 1825 = 2.7 TB | 2.7 TB
                    Reads: 3M * 100; peak = reads * 2 = 600M | 600M
                    a = 100 GB; b = 25 GB; a / b | 4
                    """)
    void understandsWhatPeopleWrite(String text, String result) {
        assertThat(last(text).result().map(Quantity::toString))
                .as(last(text).trouble())
                .contains(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    1+1 = 6944/s | 1+1 is 2, not 6,944/s.
                    200M messages * 1KB * 365 * 5 = 365 GB | 200M messages * 1KB * 365 * 5 is 365 TB, not 365 GB.
                    1 = 5.5B | 1 is 1, not 5.5B.
                    2 KB^2 | Write plain numbers around ^, as in 62^7.
                    """)
    void aResultHasToFollowFromItsOwnLine(String text, String trouble) {
        assertThat(last(text).result()).isEmpty();
        assertThat(last(text).trouble()).isEqualTo(trouble);
    }

    @ParameterizedTest
    @CsvSource({
        "3M * 500 * 1825",
        "2.7",
        "3M links/day * 500 bytes * 365 days * 5 years",
        "3M * 500 B * 365 days * 5 years",
        "1.5 GB/day * 1825"
    })
    void unitsThatPeopleLeaveOutAreThoseOfTheEstimate(String text) {
        DesignSession now =
                new Candidate("url-shortener").estimates("storage", text).now();
        assertThat(now.sheet().grades()).filteredOn(EstimateGrader.Grade::close).hasSize(1);
    }

    private record Term(String text, double value) {}

    private static Term term(SplittableRandom random, int depth) {
        int digits = random.nextInt(1, 1_000);
        if (depth == 0) {
            List<Term> ways = List.of(
                    new Term("" + digits, digits),
                    new Term("~" + digits + "k", digits * 1e3),
                    new Term(digits + ",000 users", digits * 1e3),
                    new Term(digits + " million", digits * 1e6),
                    new Term(digits + "e2", digits * 1e2),
                    new Term(digits + "%", digits / 1e2),
                    new Term(digits + "^2", (double) digits * digits));
            return ways.get(random.nextInt(ways.size()));
        }
        Term a = term(random, random.nextInt(depth));
        Term b = term(random, random.nextInt(depth));
        List<Term> ways = List.of(
                new Term("(" + a.text + " + " + b.text + ")", a.value + b.value),
                new Term("(" + a.text + " x " + b.text + ")", a.value * b.value),
                new Term("(" + a.text + "*" + b.text + ")", a.value * b.value),
                new Term("(" + a.text + " / " + b.text + ")", a.value / b.value));
        return ways.get(random.nextInt(ways.size()));
    }

    @Test
    void anyExpressionEqualsItsValueAndNotTwiceAsMuch() {
        var random = new SplittableRandom(1);
        for (int i = 0; i < TRIES; i++) {
            Term term = term(random, 3);
            assertThat(last(term.text).result().map(Quantity::value).orElse(Double.NaN))
                    .as(term.text)
                    .isCloseTo(term.value, Percentage.withPercentage(1e-6));
            assertThat(last(term.text + " = " + term.value).result())
                    .as(term.text)
                    .isPresent();
            assertThat(last(term.text + " = " + 2 * term.value).result())
                    .as(term.text)
                    .isEmpty();
        }
    }

    @Test
    void anyTextGetsAResultOrASentence() {
        List<String> pieces =
                List.of("1|0|9e99|2.5|B|k|KB|day|s|per|x|a|(|)|^|-|/|*|=|~|≈|%|:|,|.| | |²|#".split("\\|", -1));
        var random = new SplittableRandom(2);
        for (int i = 0; i < 10 * TRIES; i++) {
            var text = new StringBuilder();
            random.ints(random.nextInt(1, 12), 0, pieces.size()).forEach(n -> text.append(pieces.get(n)));
            for (CalculationStep step : CalculationStep.steps(text.toString(), Map.of("a", Quantity.of(2)))) {
                assertThat(step.result().map(Quantity::toString).orElse(step.trouble()))
                        .as("%s", text)
                        .matches(step.result().isPresent() ? "-?\\d.*" : ".+[.?]");
            }
        }
    }
}
