package onsite.systems.blocks.consistenthashing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RingTest {
    private static final List<String> KEYS =
            IntStream.range(0, 20_000).mapToObj(i -> "user:" + i).toList();

    @Test
    void onlyTheKeysOfANodeMoveWhenItLeaves() {
        var before = new Ring(List.of(0, 1, 2, 3, 4));
        Ring after = before.without(2);
        for (String key : KEYS) {
            if (before.owner(key) == 2) {
                assertThat(after.owner(key)).isEqualTo(before.owners(key, 2).getLast());
            } else {
                assertThat(after.owner(key)).isEqualTo(before.owner(key));
            }
        }
    }

    @Test
    void aNewNodeTakesItsShareAndNothingElseMoves() {
        var before = new Ring(List.of(0, 1, 2, 3));
        Ring after = before.with(4);
        List<String> moved = KEYS.stream()
                .filter(key -> before.owner(key) != after.owner(key))
                .toList();
        assertThat(moved).allMatch(key -> after.owner(key) == 4);
        assertThat((double) moved.size() / KEYS.size()).isCloseTo(1 / 5.0, within(0.06));
    }

    @Test
    void copiesAreOnDifferentNodes() {
        var ring = new Ring(List.of(0, 1, 2));
        assertThat(KEYS)
                .allSatisfy(key ->
                        assertThat(ring.owners(key, 2)).doesNotHaveDuplicates().hasSize(2));
        assertThat(new Ring(List.of(7)).owners("a", 2)).containsExactly(7);
    }

    /// With n nodes at v random positions each, a share has the mean 1/n and the relative standard
    /// deviation √((n - 1) / (nv + 1)): it follows a beta distribution.
    @Test
    void sharesAreAsEvenAsTheoryPredicts() {
        int nodes = 5;
        var errors = new ArrayList<Double>();
        for (int first = 0; first < 200 * nodes; first += nodes) {
            var ring = new Ring(IntStream.range(first, first + nodes).boxed().toList());
            int[] keys = new int[nodes];
            for (String key : KEYS) {
                keys[ring.owner(key) - first]++;
            }
            for (int count : keys) {
                errors.add(Math.pow((double) count * nodes / KEYS.size() - 1, 2));
            }
        }
        double measured = Math.sqrt(
                errors.stream().mapToDouble(Double::doubleValue).average().orElseThrow());
        double theory = Math.sqrt((nodes - 1.0) / (nodes * Ring.POSITIONS + 1.0));
        System.out.printf("Relative deviation: %.4f, in theory %.4f%n", measured, theory);
        assertThat(measured).isCloseTo(theory, within(theory / 10));
    }
}
