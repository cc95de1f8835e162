package onsite.app.platform.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LeetCodeNumberParserTest {
    @ParameterizedTest
    @CsvSource({
        "1.two-sum, 1",
        "0001-two-sum, 1",
        "0015.3Sum, 15",
        "15-3sum, 15",
        "542.01-matrix, 542",
        "200. Number of Islands, 200",
        "[146]LRU Cache, 146",
        "_20_ValidParentheses, 20",
        "p0121_best_time, 121",
        "LC704, 704",
        "leetcode_1584, 1584"
    })
    void readsTheNumber(String name, int number) {
        assertThat(LeetCodeNumberParser.alias(name)).contains("LeetCode " + number);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Solution2", "attempt-3", "day1", "2026-12-28", "20261228", "0", "3sum"})
    void otherNumbersDontCount(String name) {
        assertThat(LeetCodeNumberParser.alias(name)).isEmpty();
    }
}
