package onsite.app.study.lists;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VisibleRowRangeTest {
    @ParameterizedTest
    @CsvSource({"3, -1, 0, 3", "12, 11, 0, 12", "40, -1, 0, 10", "40, 9, 0, 10", "40, 25, 23, 33", "40, 39, 30, 40"})
    void aboutTenRowsShowAndTheNextStepIsAmongThem(int size, int next, int from, int to) {
        assertThat(VisibleRowRange.of(size, next, 10)).isEqualTo(new VisibleRowRange(from, to));
    }
}
