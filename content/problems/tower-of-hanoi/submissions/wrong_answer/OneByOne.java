import java.util.ArrayList;
import java.util.List;

// Wrong: moves the upper crates straight to the spare stack one by one, which puts heavier crates
// on lighter ones.
class Solution {
    int[][] towerMoves(int crates, int source, int target) {
        List<int[]> moves = new ArrayList<>();
        int third = 6 - source - target;
        for (int crate = 1; crate < crates; crate++) {
            moves.add(new int[] {source, third});
        }
        if (crates > 0) {
            moves.add(new int[] {source, target});
        }
        for (int crate = 1; crate < crates; crate++) {
            moves.add(new int[] {third, target});
        }
        return moves.toArray(new int[0][]);
    }
}
