package onsite.app.exercises.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.concurrency.Interleaving;
import onsite.concurrency.Interleaving.Step;
import org.junit.jupiter.api.Test;

class InterleavingTableTest {
    private static final Step CLOSE = new Step("Afterwards", 9, "p.Close()", "closes", "", "");
    private static final Step WORK = new Step("worker", 5, "task()", "prints A", "", "");

    @Test
    void showsCallsThatComeAfterwardsOnlyIfOthersStillRun() {
        assertThat(threads(CLOSE, WORK)).containsExactly("Afterwards", "worker");
        assertThat(threads(WORK, CLOSE)).containsExactly("worker");
    }

    private static List<String> threads(Step... steps) {
        var order = new Interleaving("", List.of(), List.of(steps), List.of(), null);
        return InterleavingTable.of(order, "Wrong output", "close returns before task A runs.").columns().stream()
                .map(InterleavingTable.Column::thread)
                .toList();
    }
}
