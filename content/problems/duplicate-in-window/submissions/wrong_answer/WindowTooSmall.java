import java.util.HashSet;
import java.util.Set;

// Wrong: misses a repeat that's exactly `k` positions after the original.
class Solution {
    int firstRepeat(int[] ids, int k) {
        Set<Integer> recent = new HashSet<>();
        for (int position = 0; position < ids.length; position++) {
            if (position >= k) {
                recent.remove(ids[position - k]);
            }
            if (!recent.add(ids[position])) {
                return position;
            }
        }
        return -1;
    }
}
