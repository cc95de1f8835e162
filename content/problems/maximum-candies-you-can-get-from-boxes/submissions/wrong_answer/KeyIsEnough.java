// Wrong: opens a locked box as soon as it has the key, even without having the box.
import java.util.*;

class Solution {
    int maxCandies(
            int[] status, int[] candies, int[][] keys, int[][] containedBoxes, int[] initialBoxes) {

        Queue<Integer> ready = new ArrayDeque<>();
        pickUp(initialBoxes, status, ready);
        int total = 0;
        while (!ready.isEmpty()) {
            int box = ready.remove();
            total += candies[box];
            for (int key : keys[box]) {
                if (status[key] == 0) {
                    ready.add(key);
                }
                status[key] = 1;
            }
            pickUp(containedBoxes[box], status, ready);
        }
        return total;
    }

    private void pickUp(int[] boxes, int[] status, Queue<Integer> ready) {
        for (int box : boxes) {

            if (status[box] == 1) {
                ready.add(box);
            }
        }
    }
}
