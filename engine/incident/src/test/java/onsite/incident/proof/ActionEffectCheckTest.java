package onsite.incident.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.incident.drill.ActionEffect;
import onsite.incident.drill.AlertRule;
import onsite.incident.drill.PerSecondTraffic;
import onsite.incident.drill.TestDrills;
import onsite.incident.drill.UserJourney;
import org.junit.jupiter.api.Test;

class ActionEffectCheckTest {
    /// The action begins at second 20, in a complete or partial outage.
    private static final ActionEffectCheck TRIAL =
            new ActionEffectCheck(new AlertRule(UserJourney.BUY, 30, 10), 0, 20, 22);

    /// The claims that a proof accepts, which sees one second after the other.
    private static List<ActionEffect> accepted(int... stretches) {
        List<PerSecondTraffic> shift = TestDrills.checkouts(stretches);
        return Stream.of(ActionEffect.values())
                .filter(effect -> IntStream.rangeClosed(22, shift.size())
                        .mapToObj(now -> TRIAL.judge(effect, shift.subList(0, now)))
                        .flatMap(Optional::stream)
                        .findFirst()
                        .orElseThrow()
                        .isTrue())
                .toList();
    }

    @Test
    void aLastingRecoveryFixesOrHelps() {
        assertThat(accepted(24, 10, 200, 0)).containsExactly(ActionEffect.FIXES, ActionEffect.HELPS);
    }

    @Test
    void aRecoveryThatLeavesSomeCustomersBehindOnlyHelps() {
        assertThat(accepted(24, 10, 200, 1)).containsExactly(ActionEffect.HELPS);
    }

    @Test
    void aRelapseIsNoFix() {
        assertThat(accepted(24, 10, 25, 0, 200, 10)).containsExactly(ActionEffect.RETURNS);
    }

    @Test
    void anUnchangedShareIsNothing() {
        assertThat(accepted(200, 5)).containsExactly(ActionEffect.NOTHING);
    }

    @Test
    void aShortOutageDuringTheActionHurts() {
        assertThat(accepted(20, 5, 3, 10, 200, 5)).contains(ActionEffect.HURTS);
    }

    @Test
    void noActionFollowsOneThatEndsTheIncidentForGood() {
        assertThat(DrillVerifier.runs(TestDrills.drill("no-confirmation")).stream()
                        .map(run ->
                                run.stream().map(each -> each.action().words()).toList()))
                .containsExactly(
                        List.of("restart mailer", "set aside the oldest message"),
                        List.of("empty the queue"),
                        List.of("roll back mailer"));
    }
}
