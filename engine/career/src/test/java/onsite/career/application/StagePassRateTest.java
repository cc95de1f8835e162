package onsite.career.application;

import static onsite.career.application.Applications.TODAY;
import static onsite.career.application.Applications.board;
import static onsite.career.application.Applications.to;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StagePassRateTest {

    /// Known values of Wilson's 95% interval. Newcombe (1998) has the last one.
    @ParameterizedTest
    @CsvSource({
        "0, 1, 0, 0.7935",
        "1, 1, 0.2065, 1",
        "0, 10, 0, 0.2775",
        "9, 18, 0.2903, 0.7097",
        "5, 9, 0.2667, 0.8112",
        "2, 5, 0.1176, 0.7693",
        "81, 263, 0.2553, 0.3662"
    })
    void theBandIsWilsons(int passed, int n, double low, double high) {
        StagePassRate.Interval interval = StagePassRate.wilson(passed, n);

        assertThat(interval.low()).isCloseTo(low, within(1e-4));
        assertThat(interval.high()).isCloseTo(high, within(1e-4));
    }

    @Test
    void onlyDecidedApplicationsCount() {
        ApplicationBoard board = board(
                to("Waiting", 5),
                to("Silent", 31),
                to("Rejected", 9).ended(ApplicationOutcome.REJECTED, 1),
                to("Withdrawn", 9).ended(ApplicationOutcome.WITHDRAWN, 1),
                to("Screen", 9).at(ApplicationStage.SCREEN, 1),
                to("Offer", 9).at(ApplicationStage.OFFER, 1),
                to("Declined", 9).at(ApplicationStage.OFFER, 1).ended(ApplicationOutcome.DECLINED, 1));

        assertThat(StagePassRate.of(board.all(), TODAY))
                .containsExactly(
                        new StagePassRate(ApplicationStage.APPLIED, 3, 5, 1),
                        new StagePassRate(ApplicationStage.SCREEN, 2, 2, 1),
                        new StagePassRate(ApplicationStage.ONSITE, 2, 2, 0));
    }

    @Test
    void withoutResultsThereIsNoBand() {
        assertThat(new StagePassRate(ApplicationStage.ONSITE, 0, 0, 3).confidenceInterval())
                .isEmpty();
    }
}
