package onsite.systemdesign.estimates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitCalculatorTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    20M people × 10 feeds/person/day ÷ 86,400 s/day | 2,315/s
                    20M people × 0.2 posts/person/day ÷ 86,400 s/day | 46.3/s
                    (2,315/s + 46/s) × 3 | 7,083/s
                    20M people × 0.2 posts/person/day | 4M/day
                    4M posts/day × 1 KB/post | 4 GB/day
                    4 GB/day × 5 years | 7.3 TB
                    4 GB/day * 365 days/year * 5 years | 7.3 TB
                    20 million users x 10 / 86400 | 2,315
                    200M/day / 86400 | 2,315/s
                    200M a day ÷ 100,000 | 2,000/s
                    20M × 10 × 1 KB ÷ 86,400 s/day | 2.31 MB/s
                    100 per hour × 24 hours/day | 2,400/day
                    20M people × 200 × 8B | 32 GB
                    1B people × 3 | 3B
                    1.5e3 * 2 | 3,000
                    10 Gbps | 1.25 GB/s
                    25% × 400 | 100
                    20% of 3M × 30 × 500 B | 9 GB
                    3 x4 | 12
                    2 GiB | 2.15 GB
                    10/s × 1 min | 600
                    requests × 1 KB | 7 MB/s
                    """)
    void calculatesLikePeopleWrite(String text, String result) {
        var names = Map.of("requests", UnitCalculator.calculate("7000/s", Map.of()));
        assertThat(UnitCalculator.calculate(text, names)).hasToString(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    20M × | Something is missing at the end.
                    users × 3 | Write a number instead of “users”.
                    1,5M | Write a number instead of “,5M”.
                    (3 + 4 | Close the parenthesis.
                    2/s + 3 KB | You can't add 2/s and 3 KB. Write both with the same unit.
                    3 ÷ 0 | That number is too large. Did you divide by zero?
                    """)
    void saysWhatToWriteInstead(String text, String sentence) {
        assertThatThrownBy(() -> UnitCalculator.calculate(text, Map.of()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(sentence);
    }

    @Test
    void deepParenthesesEndInASentence() {
        assertThatThrownBy(() -> UnitCalculator.calculate("(".repeat(299), Map.of()))
                .hasMessage("Use fewer parentheses.");
    }
}
