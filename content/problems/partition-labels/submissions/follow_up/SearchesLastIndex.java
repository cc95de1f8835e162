import java.util.ArrayList;
import java.util.List;

// Follow-up: searches for the last index at every position: n² steps.
class Solution {
    List<Integer> partitionLabels(String s) {
        List<Integer> lengths = new ArrayList<>();
        int start = 0;
        int end = 0;
        for (int i = 0; i < s.length(); i++) {
            end = Math.max(end, s.lastIndexOf(s.charAt(i)));
            if (i == end) {
                lengths.add(end - start + 1);
                start = end + 1;
            }
        }
        return lengths;
    }
}
