package onsite.incident.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AlertRuleTest {
    private static final AlertRule ALERT = new AlertRule(UserJourney.BUY, 30, 10);

    @Test
    void itRingsInTheSecondInWhichTheShareIsReached() {
        assertThat(ALERT.pages(TestDrills.checkouts(20, 0, 2, 10))).isEmpty();
        assertThat(ALERT.pages(TestDrills.checkouts(20, 0, 9, 10)))
                .containsExactly(
                        new AlertRule.Page(23, "In the last 10 seconds, 30% of checkouts failed.", Optional.empty()));
    }

    @Test
    void itRingsAgainOnlyAfterItWasOver() {
        assertThat(ALERT.pages(TestDrills.checkouts(10, 10, 20, 2, 10, 10))).hasSize(1);
        assertThat(ALERT.pages(TestDrills.checkouts(10, 10, 20, 0, 10, 10)).stream()
                        .map(AlertRule.Page::over))
                .containsExactly(Optional.of(19), Optional.empty());
    }

    @Test
    void slowAnswersCountAndSilenceDoesNotEndIt() {
        var shift = new ArrayList<PerSecondTraffic>();
        shift.add(new PerSecondTraffic(
                0, Map.of(UserJourney.BUY, new RequestStats(List.of(2_001, 2_500, 2_000), Map.of()))));
        IntStream.range(1, 30).forEach(at -> shift.add(new PerSecondTraffic(at, Map.of())));
        assertThat(ALERT.pages(shift))
                .containsExactly(new AlertRule.Page(
                        1, "In the last 10 seconds, 67% of checkouts took over 2 seconds.", Optional.empty()));
    }
}
