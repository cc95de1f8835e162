import java.util.Collections;
import java.util.PriorityQueue;

class Solution {
    int finishTime(int[] durations, int k) {
        PriorityQueue<Integer> freeAt = new PriorityQueue<>(Collections.nCopies(k, 0));
        for (int duration : durations) {
            int start = freeAt.remove();
            freeAt.add(start + duration);
        }
        return Collections.max(freeAt);
    }
}
