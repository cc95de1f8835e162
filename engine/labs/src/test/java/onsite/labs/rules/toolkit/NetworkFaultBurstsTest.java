package onsite.labs.rules.toolkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import org.junit.jupiter.api.Test;

class NetworkFaultBurstsTest {
    private static Fault lost(int at, int until) {
        return Fault.of(Kind.LOST, at, until, 0, "n1", "n2");
    }

    @Test
    void hiccupLastsHalfASecondAtMost() {
        assertThat(NetworkFaultBursts.areWithinLimits(List.of(lost(100, 300), lost(400, 600))))
                .isTrue();
        assertThat(NetworkFaultBursts.areWithinLimits(List.of(lost(100, 300), lost(400, 601))))
                .isFalse();
        assertThat(NetworkFaultBursts.areWithinLimits(List.of(lost(100, Fault.FOREVER))))
                .isFalse();
    }

    @Test
    void twoSecondsPassBeforeTheNextOne() {
        assertThat(NetworkFaultBursts.areWithinLimits(List.of(lost(2_600, 2_700), lost(100, 600))))
                .isTrue();
        assertThat(NetworkFaultBursts.areWithinLimits(List.of(lost(2_599, 2_700), lost(100, 600))))
                .isFalse();
    }

    @Test
    void delaysOnOneLinkAddUp() {
        Fault late = Fault.of(Kind.LATE, 100, 200, 300, "n1", "n2");
        assertThat(NetworkFaultBursts.areWithinLimits(List.of(late, Fault.of(Kind.TWICE, 100, 200, 300, "n1", "n3"))))
                .isTrue();
        assertThat(NetworkFaultBursts.areWithinLimits(List.of(late, Fault.of(Kind.TWICE, 100, 200, 300, "n1", "n2"))))
                .isFalse();
    }
}
