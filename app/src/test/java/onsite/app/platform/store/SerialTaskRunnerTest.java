package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SerialTaskRunnerTest {
    @Test
    void theNextOneWaitsAndGetsItsTurnEvenAfterAFailure() throws InterruptedException {
        var turns = new SerialTaskRunner();
        var ran = new AtomicBoolean();
        var next = new Thread(() -> turns.inTurn(() -> ran.getAndSet(true)));
        SerialTaskRunner.Work<Boolean, IOException> first = () -> {
            next.start();
            while (next.isAlive() && next.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
            throw new IOException("overtaken: " + ran.get());
        };

        assertThatThrownBy(() -> turns.inTurn(first)).hasMessage("overtaken: false");
        next.join();

        assertThat(ran).isTrue();
    }
}
