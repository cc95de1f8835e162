package onsite.app.exercises.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.app.exercises.systems.LiveSystem.Sample;
import onsite.app.exercises.systems.LiveSystemView.Headline;
import onsite.systems.run.LoadGenerator;
import org.junit.jupiter.api.Test;

class LiveSystemViewTest {
    @Test
    void aSystemIsBehindWhenRequestsQueueUpOrFail() {
        assertThat(LiveSystemView.isBehind(new LoadGenerator.Second(31, 0, 8600, 9900), 100))
                .isTrue();
        assertThat(LiveSystemView.isBehind(new LoadGenerator.Second(66, 34, 2, 5), 100))
                .isTrue();
        assertThat(LiveSystemView.isBehind(new LoadGenerator.Second(98, 0, 1500, 2000), 100))
                .isFalse();
    }

    private static Headline after(LoadGenerator.Second last, int rate) {
        var healthy = new Sample(new LoadGenerator.Second(50, 0, 1, 3), "");
        return Headline.of(List.of(healthy, new Sample(last, "")), rate);
    }

    @Test
    void theHeadlineSaysWhatHappenedInTheLastSecond() {
        assertThat(after(new LoadGenerator.Second(1, 49, 49, 1, 3), 50)).isEqualTo(Headline.RESPONDING);
        assertThat(after(new LoadGenerator.Second(0, 50, 50, 0, 0), 50)).isEqualTo(Headline.REJECTED);
        assertThat(after(new LoadGenerator.Second(0, 50, 20, 0, 0), 50)).isEqualTo(Headline.FAILING);
        assertThat(after(new LoadGenerator.Second(0, 0, 0, 0), 50)).isEqualTo(Headline.STALLED);
        assertThat(after(new LoadGenerator.Second(50, 0, 1, 3), 0)).isEqualTo(Headline.NO_LOAD);
        assertThat(Headline.of(List.of(), 50)).isEqualTo(Headline.WARMING_UP);
    }

    @Test
    void aLoadThatWasJustRaisedIsNoVerdict() {
        assertThat(LiveSystemView.isBehind(new LoadGenerator.Second(100, 1, 2, 5), 1000))
                .isFalse();
    }
}
