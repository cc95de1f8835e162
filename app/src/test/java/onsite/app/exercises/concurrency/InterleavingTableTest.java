package onsite.app.exercises.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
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
        var order = new Interleaving("", List.of(), List.of(steps), List.of(), Optional.empty());
        return InterleavingTable.of(order, "Wrong output", "close returns before task A runs.").columns().stream()
                .map(InterleavingTable.Column::thread)
                .toList();
    }

    @Test
    void marksNoLineThatMerelyRunsLastOrWaits() {
        var waits = new Step("T", 5, "wait();", "waits", "", "");
        var stuck = new Interleaving.Stuck("T", 5, "wait();", "", "");

        assertThat(marked("Wrong output", List.of(WORK), List.of())).isEmpty();
        assertThat(marked("Lost wake-up", List.of(waits), List.of(stuck))).isEmpty();
    }

    @Test
    void marksTheReadAndTheWriteOfALostUpdate() {
        List<Step> steps = List.of(
                new Step("A", 3, "", "reads n: 0", "n", "0"),
                new Step("A", 4, "", "unlocks", "", ""),
                new Step("B", 6, "", "writes n: 1", "n", "1"),
                new Step("A", 5, "", "locks", "", ""),
                new Step("A", 6, "", "writes n: 1", "n", "1"),
                new Step("A", 7, "", "unlocks", "", ""));

        assertThat(marked("Lost update", steps, List.of())).containsExactly(3, 6);
    }

    @Test
    void marksLocksOnlyIfTheyFormACycle() {
        List<Step> steps =
                List.of(new Step("A", 3, "", "locks left", "", ""), new Step("B", 3, "", "locks right", "", ""));
        var first = new Interleaving.Stuck("A", 4, "", "right", "B");
        var second = new Interleaving.Stuck("B", 4, "", "left", "A");

        assertThat(marked("Deadlock", steps, List.of(first, second))).containsExactly(3, 4);
        assertThat(marked("Deadlock", steps, List.of(first))).isEmpty();
    }

    @Test
    void theHeadlineStandsApartFromItsDetails() {
        var account = new Interleaving.Account(
                "A hangs. B woke up.", "A should return.", "", "", List.of(), Optional.of("A hangs."));
        var order = new Interleaving("", List.of(), List.of(WORK), List.of(), Optional.of(account));

        InterleavingTable table = InterleavingTable.of(order, "Endless wait", "");

        assertThat(table.why()).isEqualTo("A hangs.");
        assertThat(table.details()).isEqualTo("B woke up. A should return.");
    }

    private static List<Integer> marked(String bug, List<Step> steps, List<Interleaving.Stuck> stuck) {
        return InterleavingTable.of(new Interleaving("", List.of(), steps, stuck, Optional.empty()), bug, "")
                .culprits()
                .stream()
                .map(InterleavingTable.Line::number)
                .toList();
    }
}
