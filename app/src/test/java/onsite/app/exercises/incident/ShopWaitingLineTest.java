package onsite.app.exercises.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import onsite.app.platform.store.PersonId;
import onsite.exercise.ExerciseId;
import org.junit.jupiter.api.Test;

class ShopWaitingLineTest {
    private static final ExerciseId DRILL = ExerciseId.of("drill:checkout-fails");
    private static final ExerciseId OTHER = ExerciseId.of("capacity:third-server");
    private static final PersonId ADA = new PersonId(9);
    private static final PersonId BEN = new PersonId(3);

    private Instant now = Instant.EPOCH;
    private final InstantSource time = () -> now;
    private final ShopWaitingLine line = new ShopWaitingLine(time.withZone(ZoneOffset.UTC));

    private void pass(Duration duration) {
        now = now.plus(duration);
    }

    @Test
    void askingAgainOrForAnotherExerciseKeepsThePlace() {
        assertThat(line.join(ADA, DRILL)).isEqualTo(1);
        assertThat(line.join(BEN, DRILL)).isEqualTo(2);
        assertThat(line.join(ADA, OTHER)).isEqualTo(1);
        assertThat(line.position(ADA, DRILL)).isEmpty();
        line.leave(ADA);
        assertThat(line.position(BEN, DRILL)).contains(1);
        assertThat(line.join(ADA, DRILL)).isEqualTo(2);
    }

    @Test
    void whoeverStopsAskingGoesToTheBack() {
        line.join(ADA, DRILL);
        pass(ShopWaitingLine.PATIENCE.minusSeconds(1));
        assertThat(line.join(BEN, DRILL)).isEqualTo(2);
        pass(Duration.ofSeconds(1));
        assertThat(line.join(ADA, DRILL)).isEqualTo(2);
    }

    @Test
    void closingThePageGivesUpThePlaceButReloadingItDoesNot() {
        line.join(ADA, DRILL);
        line.join(BEN, DRILL);
        line.leaveSoon(ADA, DRILL);
        line.leaveSoon(BEN, DRILL);
        assertThat(line.join(BEN, DRILL)).isEqualTo(2);
        pass(ShopWaitingLine.RELOAD);
        assertThat(line.position(BEN, DRILL)).contains(1);
    }
}
